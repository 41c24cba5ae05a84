class:
  right:
    with a description: kubectl create priorityclass urgent --value=1000 --description=payments
  wrong:
    for all Pods: kubectl create priorityclass urgent --value=1000 --global-default

preempt:
  observed: '2'
  right:
    a JSON patch: kubectl patch deployment checkout --type=json -p '[{"op":"add","path":"/spec/template/spec/priorityClassName","value":"urgent"}]'
  wrong:
    delete the victims: kubectl delete pods -l app=batch --wait=false
    scale down:
      - kubectl scale deployment batch --replicas=2
      - kubectl patch deployment checkout -p '{"spec":{"template":{"spec":{"priorityClassName":"urgent"}}}}'
    request less: kubectl set resources deployment checkout --requests=cpu=100m
