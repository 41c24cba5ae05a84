- picture: { scene: even }
  shows: '4'
  cluster: default
