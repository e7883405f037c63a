packages:
  # In your own project: {git: <URL or path that you cloned from>, revision: <full commit hash>}
  - local: ../
