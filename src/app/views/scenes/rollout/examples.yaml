- picture: { scene: rollout, select: Deployment/default/zeta }
  shows: '1.28'
  do: [run: kubectl set image deployment/zeta nginx=nginx:1.28, wait: 20s]
