quota:
  observed: 'false'
  right:
    in thousandths: kubectl create quota budget --hard=cpu=2000m
  wrong:
    limits instead of requests: kubectl create quota budget --hard=limits.cpu=2
    two thousandths: kubectl create quota budget --hard=requests.cpu=2m

defaults:
  observed: '4'
  right:
    the Deployment first:
      - kubectl create deployment web --image=nginx:1.27 --replicas=6
      - apply: defaults
  wrong:
    no LimitRange: kubectl create deployment web --image=nginx:1.27 --replicas=6
    delete the quota:
      - kubectl delete quota budget --wait=false
      - apply: defaults
      - kubectl create deployment web --image=nginx:1.27 --replicas=6
