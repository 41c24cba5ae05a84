- picture: { view: terminal }
  shows: zeta
  do: [run: kubectl get service zeta]
