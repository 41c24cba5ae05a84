install:
  right:
    a file of values: "echo 'replicas: 3' > mine.yaml; helm upgrade --install shop lesson/shop -f mine.yaml"
  wrong:
    scale by hand: helm install shop lesson/shop && kubectl scale deployment shop --replicas=3
    without a release: helm template shop lesson/shop --set replicas=3 | kubectl apply -f -

upgrade:
  right:
    edit the defaults:
      - sed -i s/welcome/sale/ lesson/shop/values.yaml
      - helm upgrade shop lesson/shop
  wrong:
    forget the replicas: helm upgrade shop lesson/shop --set message=sale
    an upgrade that fails: kubectl scale deployment shop --replicas=2 && ! helm upgrade shop lesson/shop --reuse-values --set message=sale
    edit the Deployment: kubectl patch deployment shop --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/args/0","value":"-text=sale"}]'

rollback:
  right:
    another upgrade: helm upgrade shop lesson/shop --set replicas=3
  wrong:
    undo the Deployment: kubectl rollout undo deployment shop
    install anew: helm uninstall shop && helm install shop lesson/shop --set replicas=3
    a rollback that fails: kubectl rollout undo deployment shop && kubectl scale deployment shop --replicas=2 && ! helm rollback shop 1
