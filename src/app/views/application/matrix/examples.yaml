- picture:
    {
      show: matrix,
      namespace: default,
      cell: { from: Pod/default/client, to: Deployment/default/zeta },
    }
  shows: zeta
