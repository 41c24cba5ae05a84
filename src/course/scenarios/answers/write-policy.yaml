policy:
  right:
    every port: { edit: shop/policy.yaml, replace: { 'ports:': '', '- port: 6379': '' } }
  wrong:
    all but the stranger:
      edit: shop/policy.yaml
      replace:
        "matchLabels:\n              app: web": 'matchExpressions: [{ key: run, operator: NotIn, values: [stranger] }]'
    another client: { edit: shop/policy.yaml, replace: { 'app: web': 'app: shop' } }
    no Pod is selected: { edit: shop/policy.yaml, replace: { 'app: cart': 'app: redis' } }
    every Pod is selected: { edit: shop/policy.yaml, replace: { 'app: cart': '{}' } }
    two rules: { edit: shop/policy.yaml, replace: { '  ports:': '- ports:' } }
    delete the stranger: kubectl delete pod stranger --force
