delete:
  right:
    by its label: kubectl delete pods -l app=sale --wait=false
  wrong:
    the Pods of the shop: kubectl delete pods -l app=shop --wait=false
fix:
  right:
    scale to zero: kubectl scale deployment sale --replicas=0
  wrong:
    by force: kubectl delete pods -l app=sale --force
    delete the ReplicaSet: kubectl delete replicasets -l app=sale
    remove the label: kubectl label pods -l app=sale app-
    leave the ReplicaSet behind: kubectl delete deployment sale --cascade=orphan --wait=false
    forbid new Pods:
      - kubectl create quota few --hard=pods=2
      - kubectl delete pods -l app=sale --wait=false
    delete everything: kubectl delete deployments --all
