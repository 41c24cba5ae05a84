revoke:
  right:
    empty the binding: kubectl patch clusterrolebinding migration -p '{"subjects":null}'
  wrong:
    delete the other binding: kubectl delete rolebinding readers
    delete both bindings: kubectl delete rolebinding/readers clusterrolebinding/migration --wait=false
    delete the role: kubectl delete clusterrole edit --wait=false

try:
  right:
    all Pods: kubectl delete pods --all --as=intern || true
  wrong:
    as the administrator: kubectl delete pods -l app=web --wait=false
    only ask: kubectl auth can-i delete pods --as=intern || true
