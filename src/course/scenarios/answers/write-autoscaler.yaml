requests:
  right:
    other units: { edit: shop/web.yaml, replace: { 100m: '0.1', 256Mi: 0.25Gi } }
  wrong:
    megabytes: { edit: shop/web.yaml, replace: { 64Mi: 64M } }
    only a command: kubectl set resources deployment web --requests=cpu=100m,memory=64Mi --limits=memory=256Mi
autoscaler:
  right:
    printed by kubectl:
      - kubectl autoscale deployment web --cpu=50% --min=2 --max=5 --dry-run=client -o yaml > shop/autoscaler.yaml
      - sed -i /replicas/d shop/web.yaml
      - kubectl apply -f shop/
  wrong:
    replicas stays: { edit: shop/web.yaml, replace: { 'spec:': "spec:\n  replicas: 2" } }
    another target: { edit: shop/autoscaler.yaml, replace: { '    name: web': '    name: shop' } }
visitors:
  right:
    load from outside: { load: shop.example.com/, perSecond: 20 }
  wrong:
    scaled by hand: kubectl scale deployment web --replicas=5
