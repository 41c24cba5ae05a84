call:
  observed: 'true'
  right:
    with wget: kubectl exec client -- wget -qO- http://${{ ip }}:80/
  wrong:
    by a name: kubectl exec client -- curl -s web || true

replace:
  observed: 'false'
  right:
    restart the Deployment: kubectl rollout restart deployment web
  wrong:
    kill the container:
      fault:
        kind: kill-container
        target: default/${{ old }}
    delete the Deployment: kubectl delete deployment web --wait=false
