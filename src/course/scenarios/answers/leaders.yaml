lose:
  right:
    stop the scheduler first:
      - fault:
          kind: stop
          target: ${{ old }}/kube-scheduler
      - fault:
          kind: stop
          target: ${{ old }}
          how: power
  wrong:
    power off a worker:
      fault:
        kind: stop
        target: worker-1
        how: power
    stop only the scheduler:
      fault:
        kind: stop
        target: ${{ old }}/kube-scheduler

back:
  observed: 'false'
  right:
    restart the machine:
      fault:
        kind: restart
        target: ${{ old }}
        how: power
  wrong:
    uncordon the node: kubectl uncordon ${{ old }} || true
