- picture: { view: controlplane }
  shows: cp-3
  cluster: default
