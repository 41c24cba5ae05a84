fix:
  right:
    delete the Node: kubectl delete node worker-2 --wait=false
  wrong:
    a normal deletion: kubectl delete pod queue-0 --wait=false
    power it on:
      - kubectl cordon worker-2
      - fault:
          kind: start
          target: worker-2
      - kubectl delete pod queue-0 --wait=false
      - wait: 10s
    a Pod by hand:
      - kubectl delete statefulset queue --wait=false
      - kubectl delete pod queue-0 --force
      - kubectl run queue-0 --image=redis:7.4
