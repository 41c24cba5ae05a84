- picture: { view: cluster, select: Node/worker-1, focus: [Deployment/default/zeta] }
  shows: worker-1
- picture: { view: objects }
  shows: zeta
- picture: { view: profiles }
  shows: default
