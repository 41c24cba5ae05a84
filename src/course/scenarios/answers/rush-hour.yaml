repair:
  right:
    no limit: kubectl patch deployment catalog -n bookshop --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/resources/limits"}]'
  wrong:
    five Pods: kubectl scale deployment catalog -n bookshop --replicas=5
    make requests cheaper by decree: kubectl patch deployment catalog -n bookshop -p '{"spec":{"template":{"metadata":{"annotations":{"kubarium/cpu-per-request":"100us"}}}}}'
