- picture: { show: time, subject: Deployment/default/zeta, lane: cpu }
  shows: zeta
  do: [run: kubectl rollout restart deployment/zeta, wait: 20s]
