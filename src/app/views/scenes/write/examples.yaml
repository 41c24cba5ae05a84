- picture: { scene: write }
  shows: cp-3
  do: [run: kubectl create namespace team, wait: 1s]
  cluster: default
