repair:
  right:
    replace only the failing Pod:
      - kubectl get configmap settings -n bookshop -o yaml | sed 's|127.0.0.1:5678|catalog.bookshop.svc:5678|' | kubectl replace -f -
      - kubectl delete -n bookshop --wait=false $(kubectl get pods -n bookshop -l app=web --sort-by=.metadata.creationTimestamp -o name | tail -1)
  wrong:
    restart web: kubectl rollout restart deployment web -n bookshop
    no restart: kubectl get configmap settings -n bookshop -o yaml | sed 's|127.0.0.1:5678|catalog:5678|' | kubectl replace -f -
    delete the failing Pod for good: kubectl scale deployment web -n bookshop --replicas=1
    answer 200 in nginx:
      - kubectl get configmap settings -n bookshop -o yaml | sed 's|proxy_pass .*;|return 200 "312 books in stock";|' | kubectl replace -f -
      - kubectl rollout restart deployment web -n bookshop
