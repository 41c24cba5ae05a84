settings:
  right:
    a corrected key and a restart:
      - { edit: shop/config.yaml, replace: { UI_COLOR: COLOR } }
      - wait: 20s
      - { edit: shop/config.yaml, replace: { teal: '"#08735a"' } }
      - kubectl rollout restart deployment web
  wrong:
    a color that is a comment: { edit: shop/config.yaml, replace: { teal: '#08735a' } }
    the variable stays:
      edit: shop/web.yaml
      replace:
        { 'envFrom:': "env: [{ name: PODINFO_UI_MESSAGE, value: Books }]\n          envFrom:" }
password:
  right:
    base64: { edit: shop/config.yaml, replace: { stringData: data, practice-only: Ym9va3M= } }
  wrong:
    another key: { edit: shop/config.yaml, replace: { 'password:': 'PASSWORD:' } }
    only a command:
      - kubectl create secret generic cart --from-literal=password=books
      - kubectl apply -f shop/
cart:
  right:
    the full host name:
      { edit: shop/web.yaml, replace: { '@cart': '@cart.default.svc.cluster.local' } }
    the default user: { edit: shop/web.yaml, replace: { '//:': '//default:' } }
  wrong:
    the password spelled out: { edit: shop/web.yaml, replace: { $(PASSWORD): practice-only } }
    a password in Hangul:
      - sed -i s/practice-only/비밀번호/ shop/config.yaml
      - kubectl apply -f shop/ && kubectl rollout restart deployment cart
      - { edit: shop/web.yaml, replace: {} }
    braces: { edit: shop/web.yaml, replace: { $(PASSWORD): '${PASSWORD}' } }
    a user that Redis lacks: { edit: shop/web.yaml, replace: { '//:': '//web:' } }
    another port: { edit: shop/web.yaml, replace: { 'cart:6379': 'cart:80' } }
