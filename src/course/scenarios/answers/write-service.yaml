service:
  right:
    printed by kubectl:
      - kubectl expose deployment web --port=80 --target-port=9898 --dry-run=client -o yaml > shop/service.yaml
      - kubectl apply -f shop/
  wrong:
    only a command: kubectl expose deployment web --port=80 --target-port=9898
    no targetPort: { edit: shop/web.yaml, replace: { 'targetPort: 9898': '' } }
    another selector: { edit: shop/web.yaml, replace: { "web\n  ports": "news\n  ports" } }
