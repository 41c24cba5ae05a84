- picture: { view: controlplane }
  shows: cp-2
  cluster: default
