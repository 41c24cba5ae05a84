- picture: { scene: schedule, select: Pod/default/newcomer }
  shows: worker-1
  do: [run: kubectl run newcomer --image=nginx:1.27, wait: 5s]
