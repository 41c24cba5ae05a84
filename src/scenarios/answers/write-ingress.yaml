ingress:
  right:
    printed by kubectl:
      - kubectl create ingress web --rule="shop.example.com/*=web:80" --dry-run=client -o yaml > shop/ingress.yaml
      - kubectl apply -f shop/
  wrong:
    only a command: kubectl create ingress web --rule="shop.example.com/*=web:80"
    one path: { edit: shop/ingress.yaml, replace: { Prefix: Exact } }
    another port: { edit: shop/ingress.yaml, replace: { 'number: 80': 'number: 8080' } }
