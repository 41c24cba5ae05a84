repair:
  right:
    follow the new port:
      - kubectl patch service catalog -n bookshop --type=json -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":8080}]'
      - kubectl patch networkpolicy only-web -n bookshop --type=json -p '[{"op":"replace","path":"/spec/ingress/0/ports/0/port","value":8080}]'
    apply the shop again:
      apply: shop
  wrong:
    only add the probe: kubectl patch deployment catalog -n bookshop -p '{"spec":{"template":{"spec":{"containers":[{"name":"catalog","readinessProbe":{"tcpSocket":{"port":5678}}}]}}}}'
    follow the new port without the policy:
      - kubectl patch service catalog -n bookshop --type=json -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":8080}]'
      - kubectl delete networkpolicy only-web -n bookshop
    another program: kubectl patch deployment catalog -n bookshop -p '{"spec":{"template":{"spec":{"containers":[{"name":"catalog","image":"traefik/whoami:v1.11","args":["--port=5678"]}]}}}}'
