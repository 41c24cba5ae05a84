workers:
  right:
    label all nodes: kubectl label nodes --all logs=collect --overwrite
  wrong:
    scale it: kubectl scale daemonset logs --replicas=3 || true
    select every node:
      edit: logs
      replace:
        'logs: collect': 'kubernetes.io/os: linux'

control-plane:
  right:
    every node, every taint: kubectl patch daemonset logs -p '{"spec":{"template":{"spec":{"nodeSelector":null,"tolerations":[{"operator":"Exists"}]}}}}'
  wrong:
    only the label: kubectl label node cp-1 logs=collect
    remove the taint:
      - kubectl label node cp-1 logs=collect
      - kubectl taint node cp-1 node-role.kubernetes.io/control-plane-
