- picture: { view: load, select: Service/default/zeta }
  shows: 100% succeed
  do: [{ load: 10.96.0.90, from: client }, wait: 5s]
