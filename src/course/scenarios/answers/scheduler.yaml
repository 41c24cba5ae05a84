pending:
  observed: Pending
  right:
    another image:
      edit: pending
      replace:
        nginx:1.27: nginx:1.28
  wrong:
    no selector: kubectl run picky --image=nginx:1.27
    another label:
      edit: pending
      replace:
        'disktype: ssd': 'disktype: hdd'

label:
  right:
    label another worker: kubectl label node worker-3 disktype=ssd
  wrong:
    label the Pod: kubectl label pod picky disktype=ssd
    a value in capitals: kubectl label node worker-2 disktype=SSD
    drop the selector:
      - kubectl delete pod picky --wait=false
      - kubectl run picky --image=nginx:1.27
