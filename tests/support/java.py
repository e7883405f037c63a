"""Java's options in tests. `python -m tests.support.java` prints those for `make build`."""

import sys

# Java has room for what it compiles, and looks for none. A metastore that is thrown away need not wait for the disk.
# Hadoop starts `chmod` for each file that it writes; on Linux that needs no second process in between.
ALWAYS = (
    "-XX:+UseSerialGC -XX:ReservedCodeCacheSize=512m -XX:MetaspaceSize=512m -XX:SweeperThreshold=10 -Dderby.system.durability=test"
    + (" -Djdk.lang.Process.launchMechanism=VFORK" if sys.platform == "linux" else "")
)
# A short life on few cores: compiling less is faster.
COMPILES_ONCE = f"{ALWAYS} -XX:TieredStopAtLevel=1"
SHORT_LIFE = f"{COMPILES_ONCE} -Xmn512m -Xms1g"
# Over a few rows a query that is run once is not worth compiling, and a sort or a table that is joined needs no page of 64 MB,
# which Spark takes where there is memory for it; nor does a task need a block of 4 MB to be sent in.
FEW_ROWS = (
    "-Dspark.sql.codegen.wholeStage=false -Dspark.sql.codegen.factoryMode=NO_CODEGEN -Dspark.buffer.pageSize=1m"
    " -Dspark.broadcast.blockSize=256k"
)

# Most of a small run is planning, by code that is wide and runs seldom: for its first many minutes Java compiles
# for longer than what it compiles saves. So what it puts into one method is kept small, and what costs it most is left out; that takes a
# quarter of a run's time, and more of the first runs'.
COMPILES_LITTLE = (
    "-XX:-DoEscapeAnalysis -XX:TypeProfileLevel=0 -XX:MaxInlineLevel=3 -XX:FreqInlineSize=60 -XX:InlineSmallCode=600"
    " -XX:C1MaxInlineLevel=4 -XX:C1MaxInlineSize=20"
    " -XX:-UseLoopPredicate -XX:-PartialPeelLoop -XX:-UseSuperWord -XX:LoopUnrollLimit=4"
    " -XX:Tier4InvocationThreshold=10000 -XX:Tier4MinInvocationThreshold=1200 -XX:Tier4CompileThreshold=30000"
    " -XX:Tier4BackEdgeThreshold=80000"
)
# The queries, each of them another and over a few rows, are best not compiled at all, where `compiled_queries` does not ask
# for it. Large pages of memory, where the system has them, save a twentieth of Java's time; so does a young generation in which
# the plans of a run die. The heap grows only if it must. Spark notes the stack of every query, which is a thousand calls deep.
LONG_LIFE = (
    f"{ALWAYS} -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages {COMPILES_LITTLE}"
    f" -Xmn1500m -Xms3500m -XX:MaxTenuringThreshold=1 -XX:MaxJavaStackTraceDepth=64 {FEW_ROWS}"
)
# Over a few rows there is nothing to adapt to: each part of a query that is planned once more when another has run costs a tenth
# of a run. One task reads the few files of a table, as each would unpack the whole plan; what is spread still goes to two.
# `make build` has none of this, and `compiled_queries` takes back all but the check of plans.
PLANS_ONCE = "-Dspark.sql.adaptive.enabled=false -Dspark.sql.lightweightPlanChangeValidation=false -Dspark.sql.files.minPartitionNum=1"

if __name__ == "__main__":
    print(LONG_LIFE)
