node-port:
  observed: 'true'
  right:
    a load balancer with this node port: kubectl patch service web -p '{"spec":{"type":"LoadBalancer","ports":[{"port":80,"nodePort":30080}]}}'
  wrong:
    a random node port: kubectl patch service web -p '{"spec":{"type":"NodePort"}}'
    the Service's own port:
      - kubectl delete service web --wait=false
      - edit: web-service
        replace:
          ClusterIP: NodePort
          'port: 80': 'port: 30080'

balancer:
  right:
    expose it anew:
      - kubectl delete service web --wait=false
      - kubectl expose deployment web --port=80 --type=LoadBalancer
  wrong:
    a node's address: kubectl patch service web -p '{"spec":{"externalIPs":["10.0.0.21"]}}'
