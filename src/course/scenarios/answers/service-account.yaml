identity:
  observed: 'false'
  right:
    by a patch:
      - kubectl create serviceaccount monitor
      - kubectl patch deployment monitor -p '{"spec":{"template":{"spec":{"serviceAccountName":"monitor"}}}}'
  wrong:
    an account that does not exist: kubectl set serviceaccount deployment monitor monitor
    only the account: kubectl create serviceaccount monitor

grant:
  right:
    the role view: kubectl create rolebinding v --clusterrole view --serviceaccount default:monitor
  wrong:
    in all namespaces: kubectl create clusterrolebinding monitor --clusterrole=view --serviceaccount=default:monitor
    the role edit: kubectl create rolebinding e --clusterrole edit --serviceaccount default:monitor
    a user of the same name: kubectl create rolebinding v --clusterrole view --user monitor
