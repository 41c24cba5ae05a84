expose:
  right:
    create the Service: kubectl create service clusterip web --tcp=8080:80
  wrong:
    no target port: kubectl expose deployment web --port=8080
    the ports swapped: kubectl expose deployment web --port=80 --target-port=8080

isolate:
  right:
    another value of the label: kubectl label pod ${{ pod }} app=debug --overwrite
  wrong:
    delete the Pod: kubectl delete pod ${{ pod }} --wait=false
    delete the Service: kubectl delete service web --wait=false
    select nothing: kubectl patch service web -p '{"spec":{"selector":{"app":"none"}}}'
