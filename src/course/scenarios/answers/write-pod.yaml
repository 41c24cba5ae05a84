pod:
  right:
    another registry: { edit: shop/web.yaml, replace: { stefanprodan: ghcr.io/stefanprodan } }
  wrong:
    only a command: kubectl run web --image=stefanprodan/podinfo:6.14.0
    a misspelled image: { edit: shop/web.yaml, replace: { podinfo: podinof } }
    another name: { edit: shop/web.yaml, replace: { 'name: web': 'name: my-web' } }
name:
  right:
    a Korean name: { edit: shop/web.yaml, replace: { Corner Books: 모퉁이 책방 } }
  wrong:
    a misspelled variable: { edit: shop/web.yaml, replace: { UI_MESSAGE: MESSAGE } }
    only commands:
      - kubectl delete pod web --wait=false
      - wait: 5s
      - kubectl run web --image=stefanprodan/podinfo:6.14.0 --env=PODINFO_UI_MESSAGE=Books
