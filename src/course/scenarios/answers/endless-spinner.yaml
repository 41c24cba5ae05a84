repair:
  right:
    a rule in the same policy: kubectl patch networkpolicy audit-egress -n bookshop --type=json -p '[{"op":"add","path":"/spec/egress/-","value":{"to":[{"podSelector":{"matchLabels":{"app":"catalog"}}}]}}]'
  wrong:
    delete the new policy: kubectl delete networkpolicy audit-egress -n bookshop
    allow every call: kubectl patch networkpolicy audit-egress -n bookshop --type=json -p '[{"op":"add","path":"/spec/egress/-","value":{}}]'
    delete the old policy: kubectl delete networkpolicy only-web -n bookshop
