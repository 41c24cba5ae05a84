open:
  right:
    edit the file:
      edit: service
      replace:
        ClusterIP: LoadBalancer
  wrong:
    only a port on the nodes:
      edit: service
      replace:
        ClusterIP: NodePort
    publish the database: kubectl expose deployment db --port=6379 --type=LoadBalancer
visit:
  right:
    only the headers: curl -sI http://${{ ip }}/
  wrong:
    from inside: kubectl exec deploy/web -- curl -s web
    the inside address:
      run: curl -s -m 1 $(kubectl get service web -o jsonpath={.spec.clusterIP})
      mayFail: true
