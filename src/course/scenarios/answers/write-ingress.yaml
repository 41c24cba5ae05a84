ingress:
  right:
    printed by kubectl:
      - kubectl create ingress web --rule="shop.example.com/*=web:80" --dry-run=client -o yaml > shop/ingress.yaml
      - kubectl apply -f shop/
    a class that is removed again:
      - { edit: shop/ingress.yaml, replace: { 'spec:': "spec:\n  ingressClassName: nginx" } }
      - kubectl delete ingress shop --wait=false
      - { edit: shop/ingress.yaml, replace: {} }
  wrong:
    a class: { edit: shop/ingress.yaml, replace: { 'spec:': "spec:\n  ingressClassName: nginx" } }
    only a command: kubectl create ingress web --rule="shop.example.com/*=web:80"
    one path: { edit: shop/ingress.yaml, replace: { Prefix: Exact } }
    another port: { edit: shop/ingress.yaml, replace: { 'number: 80': 'number: 8080' } }
    another Service: { edit: shop/ingress.yaml, replace: { 'name: web': 'name: wbe' } }
    the target port: { edit: shop/ingress.yaml, replace: { 'number: 80': 'number: 9898' } }
