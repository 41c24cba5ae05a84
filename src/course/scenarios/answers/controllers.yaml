apply:
  right:
    create it by command: kubectl create deployment web --image=nginx:1.27 --replicas=3
  wrong:
    a Pod without a Deployment: kubectl run web --image=nginx:1.27
    another image: kubectl create deployment web --image=traefik/whoami:v1.11 --replicas=3

replace:
  observed: '3'
  right:
    delete them all: kubectl delete pods -l app=web --wait=false
  wrong:
    scale down: kubectl scale deployment web --replicas=2
    delete the Deployment: kubectl delete deployment web --wait=false

scale:
  right:
    edit the file:
      edit: deployment
      replace:
        'replicas: 3': 'replicas: 5'
  wrong:
    scale the ReplicaSet: kubectl scale replicaset -l app=web --replicas=5

rollout:
  right:
    edit the file:
      edit: deployment
      replace:
        nginx:1.27: nginx:1.28
  wrong:
    change the Pods themselves: kubectl set image pods -l app=web web=nginx:1.28
    another image: kubectl set image deployment/web web=nginx:latest
