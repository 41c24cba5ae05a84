logs:
  right:
    from a Secret:
      - kubectl create secret generic db --from-literal=POSTGRES_PASSWORD=x
      - kubectl set env deployment/db --from=secret/db
  wrong:
    delete the Pod: kubectl delete pods -l app=db --wait=false
    sleep instead: kubectl patch deployment db --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/command","value":["sleep","infinity"]}]'

debug:
  right:
    with its processes: kubectl debug api --image=busybox --target=api -- sleep 600
  wrong:
    a copy of the Pod: kubectl debug api --image=busybox:1.36 --copy-to=copy -- netstat -tln
    a mistyped command: kubectl debug api --image=busybox:1.36 -- netsat -tln
    an image that does not exist: kubectl debug api --image=bussybox -- netstat -tln

port:
  right:
    a new Service:
      - kubectl delete service api
      - kubectl expose pod api --port=80 --target-port=5678
  wrong:
    the port of the Service: kubectl patch service api --type=json -p '[{"op":"replace","path":"/spec/ports/0/port","value":5678}]'
    replace the Pod:
      - kubectl delete pod api --force
      - kubectl run api --image=hashicorp/http-echo:1.0 -- -text=ok -listen=:80
