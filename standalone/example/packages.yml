# In your own copy, write: {git: "<URL or path of the repository>", revision: <commit>, subdirectory: standalone}
packages:
  - local: ..
