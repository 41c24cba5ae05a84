fix:
  right:
    expose it anew:
      - kubectl delete service web --wait=false
      - kubectl expose deployment web --port=80
    make the server listen there: kubectl set env deployment/web WHOAMI_PORT_NUMBER=8080
  wrong:
    declare the port: kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"whoami","ports":[{"containerPort":8080}]}]}}}}'
    change the Service's own port:
      - kubectl delete service web --wait=false
      - kubectl expose deployment web --port=8080 --target-port=80
