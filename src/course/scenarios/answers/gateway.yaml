listener:
  right:
    for a wildcard:
      edit: edge-with-https
      replace:
        "443\n      hostname: shop.example.com": "443\n      hostname: '*.example.com'"
  wrong:
    a Secret that does not exist:
      edit: edge-with-https
      replace:
        shop-tls: shop
    another port:
      edit: edge-with-https
      replace:
        '443': '8443'

route:
  right:
    a second route:
      - apply: shop-route
      - edit: shop-route
        replace:
          'name: shop': 'name: cart'
          'value: /': 'value: /cart'
          front: cart
  wrong:
    as it is:
      apply: shop-route
    the listener without TLS:
      edit: shop-route-with-cart
      replace:
        https: http

switch:
  right:
    a temporary redirect:
      - edit: shop-redirect
        replace:
          'statusCode: 301': 'scheme: https'
      - kubectl delete ingress shop
  wrong:
    a loop:
      - apply: shop-redirect
      - kubectl delete ingress shop
    no redirect: kubectl delete ingress shop
