fix:
  right:
    tolerate any value: kubectl patch deployment batch -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"dedicated","operator":"Exists"}]}}}}'
  wrong:
    remove the taint: kubectl taint node worker-3 dedicated-
    weaken the taint:
      - kubectl taint node worker-3 dedicated=batch:PreferNoSchedule
      - kubectl taint node worker-3 dedicated:NoSchedule-
    another node:
      edit: batch
      replace:
        worker-3: worker-1
    name the node: kubectl patch deployment batch -p '{"spec":{"template":{"spec":{"nodeName":"worker-3"}}}}'
