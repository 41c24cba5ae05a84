api:
  right:
    restart the machine:
      fault:
        kind: restart
        target: cp-1
        how: power
  wrong:
    restart the API server:
      fault:
        kind: restart
        target: cp-1/kube-apiserver

scheduler:
  right:
    restart the machine:
      fault:
        kind: restart
        target: cp-1
        how: power
  wrong:
    delete the waiting Pods: kubectl delete pods --field-selector=status.phase=Pending --wait=false
    want fewer Pods: kubectl scale deployment web --replicas=2
    name the node: kubectl patch deployment web -p '{"spec":{"template":{"spec":{"nodeName":"worker-1"}}}}'
