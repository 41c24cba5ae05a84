claim:
  observed: Pending
  right:
    a larger claim:
      edit: claim
      replace:
        1Gi: 2Gi
  wrong:
    another name:
      edit: claim
      replace:
        'name: data': 'name: disk'

bind:
  right:
    another folder:
      edit: app
      replace:
        'mountPath: /data': 'mountPath: /var/data'
  wrong:
    a Pod without the claim: kubectl run app --image=nginx:1.27

retain:
  right:
    also free it for a new claim:
      - kubectl patch pv ${{ volume }} -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
      - kubectl delete pod/app pvc/data --wait=false
      - wait: 5s
      - kubectl patch pv ${{ volume }} -p '{"spec":{"claimRef":null}}'
  wrong:
    delete at once: kubectl delete pod/app pvc/data --wait=false
    keep the Pod:
      - kubectl patch pv ${{ volume }} -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
      - kubectl delete pvc/data --wait=false
