- picture: { scene: gates }
  shows: jane
  do: [{ run: kubectl create namespace team --as=jane, mayFail: true }]
