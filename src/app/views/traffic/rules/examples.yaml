- picture: { view: rules, select: Node/cp-1 }
  shows: cp-1
- picture: { view: rules, select: Service/default/zeta }
  shows: zeta
