- picture: { scene: reconcile }
  shows: zeta
  do: [run: kubectl scale deployment zeta --replicas=3, wait: 5s]
