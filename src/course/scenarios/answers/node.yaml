off:
  observed: 'True'
  right:
    cordon it first:
      - kubectl cordon worker-1
      - fault:
          kind: stop
          target: worker-1
          how: power
  wrong:
    only cordon it: kubectl cordon worker-1
    stop only the kubelet:
      fault:
        kind: stop
        target: worker-1/kubelet

back:
  right:
    restart the machine:
      fault:
        kind: restart
        target: worker-1
        how: power
  wrong:
    uncordon the node: kubectl uncordon worker-1
    delete the Node: kubectl delete node worker-1 --wait=false
