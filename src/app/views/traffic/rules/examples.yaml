- picture: { view: rules, select: Node/worker-2 }
  shows: worker-2
- picture: { view: rules, select: Service/default/zeta }
  shows: zeta
