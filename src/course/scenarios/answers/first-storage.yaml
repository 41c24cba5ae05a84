apply:
  right:
    a larger disk:
      edit: db
      replace:
        1Gi: 2Gi
  wrong:
    without a claim: kubectl create deployment db --image=redis:7
    another claim’s name:
      edit: db
      replace:
        'claimName: data': 'claimName: disk'
write:
  right:
    with content: kubectl exec deploy/db -- sh -c 'echo 1 > /data/orders; echo 2 > /tmp/notes'
  wrong:
    both in one folder: kubectl exec deploy/db -- touch /tmp/orders /tmp/notes
delete:
  observed: orders
  right:
    by its label: kubectl delete pods -l app=db --wait=false
  wrong:
    delete the claim too: kubectl delete pod/${{ pod }} pvc/data --wait=false
    the Pods of web: kubectl delete pods -l app=web --wait=false
