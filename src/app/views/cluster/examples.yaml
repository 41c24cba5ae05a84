- picture: { view: cluster, select: Node/worker-2, focus: [Deployment/default/zeta] }
  shows: worker-2
- picture: { view: objects }
  shows: zeta
- picture: { view: profiles }
  shows: default
