shop:
  right:
    from outside: curl -s -d pen shop.example.com/cache/cart
  wrong:
    only a look: kubectl exec deploy/web -- curl -s web/cache/cart
lose:
  right:
    a restart: kubectl rollout restart deployment cart
  wrong:
    the other Deployment: kubectl rollout restart deployment web
    no new Pod: kubectl scale deployment cart --replicas=0
claim:
  right:
    a trailing slash: { edit: shop/cart.yaml, replace: { /data: /data/ } }
  wrong:
    another folder: { edit: shop/cart.yaml, replace: { /data: /cart } }
    many writers: { edit: shop/cart.yaml, replace: { ReadWriteOnce: ReadWriteMany } }
    a rolling update: { edit: shop/cart.yaml, replace: { Recreate: RollingUpdate } }
    another claim: { edit: shop/cart.yaml, replace: { 'claimName: cart': 'claimName: data' } }
fill:
  right:
    from outside: curl -s -d pen shop.example.com/cache/cart
  wrong:
    only a look: kubectl exec deploy/web -- curl -s web/cache/cart
replace:
  right:
    delete the Pod: kubectl delete pod -l app=cart --wait=false
  wrong:
    a new claim, filled again:
      - kubectl delete deploy,pvc cart --wait=false
      - wait: 10s
      - kubectl apply -f shop/
      - wait: 15s
      - kubectl exec deploy/web -- curl -s -d book web/cache/cart
    the other Deployment: kubectl rollout restart deployment web
