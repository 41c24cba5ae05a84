deny:
  observed: '28'
  right:
    a policy for web alone:
      - edit: deny
        replace:
          '{}': '{matchLabels: {app: web}}'
      - wait: 1s
      - kubectl exec client -- curl -m 2 web || true
  wrong:
    no request:
      apply: deny
    delete the Service:
      - edit: deny
        replace:
          '{}': '{matchLabels: {app: none}}'
      - kubectl delete service web --wait=false
      - wait: 1s
      - kubectl exec client -- curl -m 2 web || true

allow:
  right:
    all but the stranger:
      edit: allow-draft
      replace:
        '{}': '{matchExpressions: [{key: run, operator: NotIn, values: [stranger]}]}'
  wrong:
    the draft as it is:
      apply: allow-draft
    delete the stranger:
      - apply: allow-draft
      - kubectl delete pod stranger --force
    delete the policy: kubectl delete networkpolicy deny --wait=false
