apply:
  right:
    by a command: kubectl expose deployment web --port=80
  wrong:
    another label:
      edit: service
      replace:
        'app: web': 'app: nginx'
    another port:
      edit: service
      replace:
        'targetPort: 80': 'targetPort: 8080'
call:
  right:
    the long name: kubectl exec client -- wget -qO- http://web.default.svc.cluster.local
  wrong:
    only look at the Service: kubectl get service web
replace:
  observed: 'true'
  right:
    restart the Deployment: kubectl rollout restart deployment web
  wrong:
    delete the Deployment: kubectl delete deployment web --wait=false
    the Service too: kubectl delete service/web $(kubectl get pods -l app=web -o name) --wait=false
