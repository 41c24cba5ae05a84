across:
  observed: 'false'
  right:
    the full name: kubectl exec client -- curl -sS http://cart.shop.svc.cluster.local/
  wrong:
    the short name: kubectl exec client -- curl -sS cart || true
    the parts swapped: kubectl exec client -- curl -sS shop.cart || true

headless:
  right:
    create it, then select:
      - kubectl create service clusterip peers --clusterip=None
      - kubectl set selector service peers app=web
  wrong:
    a Service with an address: kubectl expose deployment web --name=peers --port=80
    another selector: kubectl create service clusterip peers --clusterip=None
