- picture: { view: load, select: Service/default/zeta }
  shows: p50
  do: [{ load: 10.96.0.90, from: client }, wait: 5s]
