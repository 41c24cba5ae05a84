fix:
  right:
    a new quota that counts objects:
      - kubectl delete quota team --wait=false
      - kubectl create quota new --hard=count/pods=4
  wrong:
    delete the quota: kubectl delete quota team
    too high a quota: kubectl patch quota team -p '{"spec":{"hard":{"pods":"10"}}}'
    want fewer Pods: kubectl scale deployment web --replicas=2
