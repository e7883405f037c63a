# Start with `make example`, `make run` or `make test`. `make` lists all commands.

VENV := .venv
BIN := $(VENV)/bin
READY := $(VENV)/.ready
TOOLS_READY := $(VENV)/.tools-ready
# More arguments: `make run ARGS="--full-refresh"` passes them to dbt, `make test ARGS="-k sample"` to pytest.
# `value` keeps them literal. Otherwise make would read the $ of a pattern as a variable.
ARGS ?=
# The Python for the environment. The default is the first suitable one.
PYTHON ?=
# Only `make setup` compiles the packages. For the other targets, Python must keep the bytecode that it makes on first use.
unexport PYTHONDONTWRITEBYTECODE

.DEFAULT_GOAL := help
.PHONY: help setup installed tools example run follow why action test test-integration test-long lint lint-changed lint-new lint-sources lint-compiled lint-rest build docs report bench browser broker clean

help: ## List the commands.
	@awk 'BEGIN { FS = ":.*## " } /^[a-z-]+:.*## / { printf "make %-16s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

setup: $(READY) ## Install what a run needs: Python packages, Java and Spark's jars.
	@$(BIN)/resequencer setup
	@# Like pip, this ignores files that do not compile.
	@$(BIN)/python -W ignore -m compileall -qq -j 0 -x '/site-packages/.*/tests/' $(VENV)/lib || true

# The same without Python's bytecode and Java's class archive, which take a minute or two.
installed: $(READY)
	@$(BIN)/python -m resequencer.setup.environment java jars

tools: installed $(TOOLS_READY) ## Also install the test and lint tools.

# uv is faster than pip, but does not read pip's settings. So pip installs from a configured mirror, and if uv fails.
PIP := $(BIN)/python -m pip --disable-pip-version-check
INSTALL = { ! $(PIP) config list | grep -q index && $(BIN)/uv pip install --quiet --python $(BIN)/python $(1); } \
	|| $(PIP) install --quiet --no-compile $(1)

# The commands in the environment of a copied or moved clone still start the original's Python.
if_moved = $(shell [ -L $(VENV) -o ! -f $(BIN)/$(1) ] || grep -qF "$$(cd $(BIN) && pwd -P)/python" $(BIN)/$(1) || echo --force-reinstall)
MOVED := $(call if_moved,resequencer)
.PHONY: $(if $(MOVED),$(READY))

# Changed requirements are installed into the existing environment, unless it has another Python.
IS_SUITABLE := import sys; sys.exit(sys.version_info[:2] != (3, 14))
$(READY): requirements.txt pyproject.toml
	@if ! { $(BIN)/python -m pip --version && $(BIN)/python -c '$(IS_SUITABLE)'; } >/dev/null 2>&1; then \
		for python in $(or $(PYTHON),python$$(cat .python-version) python3); do \
			"$$python" -c '$(IS_SUITABLE)' 2>/dev/null \
				&& found=$$python && break; \
		done; \
		if [ -z "$$found" ]; then \
			echo 'No suitable Python found: Python 3.14 is needed. Install one (for example with' >&2; \
			echo '`uv python install`), or name one: `make setup PYTHON=/path/to/python`.' >&2; \
			exit 1; \
		fi; \
		echo "Setting up $(VENV) with $$("$$found" --version); the first time this takes a minute or two ..."; \
		rm -rf $(VENV) && "$$found" -m venv $(VENV); \
	fi
	@$(if $(MOVED),echo "The clone was copied or moved. Its packages are installed again ..." && $(BIN)/python -m venv $(VENV))
	@sed -n '/^uv==/,/# via/p' requirements.txt > $(VENV)/uv.txt && $(PIP) install --quiet --require-hashes -r $(VENV)/uv.txt
	@$(call INSTALL,$(MOVED) --no-deps --require-hashes -r requirements.txt)
	@$(call INSTALL,$(MOVED) --no-deps --no-build-isolation -e .)
	@touch $@

$(TOOLS_READY): $(READY) requirements-dev.txt
	@$(call INSTALL,$(call if_moved,pytest) --no-deps --require-hashes -r requirements-dev.txt)
	@touch $@

# The copy keeps Spark's tables and dbt's link to the package out of standalone/.
example: export RESEQUENCER_UMASK ?= $(shell umask)
example: installed ## Build the example of the macros, and print its tables.
	@rm -rf target/example && mkdir -p target && cp -R standalone target/example
	@cd target/example/example && "$(abspath $(BIN))/dbt" --quiet deps && "$(abspath $(BIN))/dbt" build $(value ARGS)
	@echo 'The second load of scans lands, and the first one expires.'
	@cd target/example/example && "$(abspath $(BIN))/dbt" build --select scans+ --vars '{load: 2}' $(value ARGS)

run: installed ## Order the new messages (by default the bundled sample), check the result and print a summary.
	@$(BIN)/resequencer run --check $(value ARGS)
	@printf '\nThe command resequencer is in $(BIN). To put it on your PATH: . $(BIN)/activate\n'

# How often `make follow` checks for new input.
EVERY ?= 10s
follow: installed ## Run continuously, whenever data arrives or a timer expires. EVERY=10s sets the polling interval.
	@exec $(BIN)/resequencer follow --every $(EVERY) -- $(value ARGS)

# An id is text: without `value` make would expand a $ in it.
unexport MESSAGE NUMBER RULESET SEQUENCE
why: export WHY_MESSAGE := $(value MESSAGE)
why: export WHY_NUMBER := $(value NUMBER)
why: export WHY_RULESET := $(value RULESET)
why: export WHY_SEQUENCE := $(value SEQUENCE)
why: installed ## Explain one message: MESSAGE=order-7-3, or SEQUENCE=order-7 NUMBER=3. Add RULESET=… if it is not unique.
	@$(BIN)/resequencer why $${WHY_MESSAGE:+"$$WHY_MESSAGE"} $${WHY_NUMBER:+--number "$$WHY_NUMBER"} \
		$${WHY_RULESET:+--ruleset "$$WHY_RULESET"} $${WHY_SEQUENCE:+--sequence "$$WHY_SEQUENCE"} -- $(value ARGS)

action: installed ## Write an operator's action: ARGS="resume --ruleset orders --sequence order-7 --why 'it is back'".
	@$(BIN)/resequencer action $(value ARGS)

docs: installed ## Write the documentation, with the lineage graph, as one HTML file.
	@$(BIN)/resequencer docs $(value ARGS)

report: installed ## Run with advice, and write the advice as an HTML report. ARGS=--no-run skips the run.
	@$(BIN)/resequencer report $(value ARGS)

# Independent steps run in parallel, each on its own lake. From version 4.0, make prints each step's output in one piece.
IN_ONE_PIECE := $(if $(filter output-sync,$(.FEATURES)),--output-sync=target)
TOGETHER = @echo 'These steps run in parallel for some minutes, and each prints its output when it ends: $(1)' && \
	$(MAKE) --no-print-directory --jobs=3 $(IN_ONE_PIECE) $(1)

lint: tools ## Lint the SQL and the Python, and check types.
	$(call TOGETHER,lint-sources lint-compiled lint-rest)

# dbt compiles the SQL for the linter, and may query the lake. An empty lake never blocks a run.
lint-changed lint-sources lint-compiled: export RESEQUENCER_JAVA_OPTIONS := -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:ReservedCodeCacheSize=256m
lint-sources: tools
	RESEQUENCER_HOME=target/lake/sources $(BIN)/python -m lint.sources lint models tests

# All files are linted if the linter's rules have changed, or if git lacks the commit.
SINCE ?= HEAD
lint-changed: tools ## Run sqlfluff on the models and tests that differ from the last commit, or from the commit SINCE.
	@changed=$$({ git diff --name-only --relative --diff-filter=d '$(SINCE)' --; git ls-files --others --exclude-standard; } 2>/dev/null \
		| grep -E '^(models|tests)/.*[.]sql$$'); \
	git diff --quiet '$(SINCE)' -- .sqlfluff .sqlfluffignore lint/sources.py 2>/dev/null || changed='models tests'; \
	[ -z "$$changed" ] || RESEQUENCER_HOME=target/lake/sources $(BIN)/python -m lint.sources lint $$changed

# The base is the newest release whose commit the changelog names.
lint-new: tools
	@$(MAKE) --no-print-directory lint-changed SINCE=$$(sed -n 's/^Commit `\([0-9a-f]*\)`.*/\1/p' CHANGELOG.md | head -1)

lint-compiled: tools
	RESEQUENCER_HOME=target/lake/compiled $(BIN)/python -m lint.compiled

lint-rest: tools ## Run only the quick checks: ruff, mypy and the structure.
	$(BIN)/ruff check
	$(BIN)/ruff format --check
	$(BIN)/python -m lint.structure
	$(BIN)/mypy

LARGE_PAGES := -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages

build: tools ## Run dbt build with all features, unit tests and data tests, on a temporary lake.
	@home=$$(mktemp -d) && trap 'rm -rf "$$home"' EXIT && echo "dbt build, on a new lake in $$home" && \
		RESEQUENCER_SHUFFLE_PARTITIONS=2 \
		RESEQUENCER_JAVA_OPTIONS="$$($(BIN)/python -m tests.support.java)" RESEQUENCER_DRIVER_MEMORY=6g \
		RESEQUENCER_HOME="$$home" $(BIN)/dbt build --log-level-file none --target-path target/build \
		--vars '{resequencer__all_features: true}'

browser: installed
	@$(BIN)/python -m tests.support.tools browser

broker: installed
	@$(BIN)/python -m tests.support.tools broker

# Two workers, each with a Spark of its own, take one group of tests after the other. pytest comes last in each command, so
# that its closing line is the last of the output.
# The tests' servers get the class archive, too.
PYTEST = SPARK_SUBMIT_OPTS='$(LARGE_PAGES) "-XX:SharedArchiveFile=$(abspath $(VENV))/spark-classes.jsa"' $(BIN)/pytest
TWO_WORKERS := -n 2 --no-loadscope-reorder --durations=20

test: tools ## Run the quick checks and tests. ARGS="-k name" runs only that test, of any suite but the long one.
ifeq ($(value ARGS),)
	@$(MAKE) --no-print-directory lint-rest
	$(PYTEST) -m 'not long and not integration' $(TWO_WORKERS)
else
	$(PYTEST) -m 'not long' $(value ARGS)
endif

test-integration: tools ## Run sqlfluff on changed models, and the tests with lakes, processes and servers of their own.
ifeq ($(value ARGS),)
	$(call TOGETHER,lint-new browser broker)
	$(PYTEST) -m 'integration and not long' $(TWO_WORKERS)
else
	@$(MAKE) --no-print-directory browser broker
	$(PYTEST) -m 'integration and not long' $(value ARGS)
endif

# tests/README.md describes the parts. TIMES=5 makes populations and soaks five times as large.
PARTS = $(shell cat tests/long_parts.txt)
PART ?= $(PARTS)
TIMES ?= 1
# pytest exits with 5 if it has selected no test. With ARGS that is no failure of a part.
NONE_SELECTED = [ $$? = 5 -a -n "$(if $(value ARGS),yes)" ]
test-long: tools ## Run the tests that CI leaves out, part by part. PART=mutants runs one part.
	$(if $(filter-out $(PARTS),$(PART)),$(error PART must be among: $(PARTS)))
	@$(MAKE) --no-print-directory browser broker $(if $(filter lint,$(PART)),lint-sources lint-compiled) $(if $(filter variants,$(PART)),build)
	@for part in $(PART); do \
		echo "Part $$part"; \
		if [ $$part = oracle ]; then \
			RESEQUENCER_TIMES_EXAMPLES=$$((5 * $(TIMES))) $(BIN)/pytest tests/oracle tests/reading -n 2 -m 'not long' --timeout 0 $(value ARGS) \
				|| $(NONE_SELECTED) || failed=1; \
		fi; \
		RESEQUENCER_TIMES_EXAMPLES=$(TIMES) $(PYTEST) -m "long(part='$$part')" $(TWO_WORKERS) --timeout 0 $(value ARGS) \
			|| $(NONE_SELECTED) || failed=1; \
	done; [ -z "$$failed" ]

bench: tools ## Run the benchmarks, which takes hours. ARGS="--only sort stream" selects rows, and ARGS=--help lists them.
	$(BIN)/python -m bench $(value ARGS)

clean: ## Remove generated files, except the environment (.venv) and the lake (.resequencer).
	rm -rf target logs .pytest_cache .mypy_cache .ruff_cache .hypothesis
	find python tests lint bench -name __pycache__ -type d -prune -exec rm -rf {} +
