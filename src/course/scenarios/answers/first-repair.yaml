follow:
  right:
    only the headers:
      run: curl -sI http://${{ ip }}/
      mayFail: true
  wrong:
    only look at the Pods: kubectl get pods
fix:
  right:
    edit the file:
      edit: service
      replace:
        'targetPort: 8080': 'targetPort: 80'
    leave the line out:
      edit: service
      replace:
        '      targetPort: 8080': ''
  wrong:
    change the other port:
      edit: service
      replace:
        'port: 80': 'port: 8080'
    replace the Pods: kubectl delete pods -l app=web --wait=false
