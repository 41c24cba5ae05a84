- picture: { view: path, select: Service/default/zeta, client: default/client, services: 1000 }
  shows: zeta
