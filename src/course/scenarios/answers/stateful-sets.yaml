identity:
  observed: 'false'
  right:
    by force: kubectl delete pod db-1 --force
  wrong:
    kill the container:
      fault:
        kind: kill-container
        target: default/db-1
    another Pod: kubectl delete pod db-2 --wait=false

shrink:
  observed: '3'
  right:
    edit the file:
      edit: statefulset
      replace:
        'replicas: 3': 'replicas: 1'
  wrong:
    delete two Pods: kubectl delete pod db-1 db-2 --wait=false
    no Pod: kubectl scale statefulset db --replicas=0
