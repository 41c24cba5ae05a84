apply:
  right:
    by a command: kubectl create deployment web --image=nginx:1.27
  wrong:
    a single Pod: kubectl run web --image=nginx:1.27
    no copies:
      edit: web
      replace:
        'replicas: 1': 'replicas: 0'
scale:
  right:
    edit the file:
      edit: web
      replace:
        'replicas: 1': 'replicas: 3'
  wrong:
    two Pods by hand:
      - kubectl run web2 --image=nginx:1.27 --labels=app=web
      - kubectl run web3 --image=nginx:1.27 --labels=app=web
    three more:
      edit: web
      replace:
        'replicas: 1': 'replicas: 4'
replace:
  observed: '3'
  right:
    all three: kubectl delete pods -l app=web --wait=false
  wrong:
    ask for two: kubectl scale deployment web --replicas=2
    delete the Deployment: kubectl delete deployment web --wait=false
