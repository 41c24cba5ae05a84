look:
  right:
    another Pod: { run: kubectl run mine --image=httpd:2.4, mayFail: true }
  wrong:
    only look: kubectl get pods

fix:
  right:
    edit and wait:
      edit: labeler
      replace: { '[kube-system]': '[kube-system, webhooks]' }
    only default:
      edit: labeler
      replace: { NotIn: In, kube-system: default }
    by the Pod's label:
      edit: labeler
      replace:
        'failurePolicy:': "objectSelector: { matchExpressions: [{ key: app, operator: NotIn, values: [labeler] }] }\n    failurePolicy:"
  wrong:
    delete the configuration: kubectl delete mutatingwebhookconfiguration labeler
    ignore failures: { edit: labeler, replace: { 'Policy: Fail': 'Policy: Ignore' } }
    exempt the shop: { edit: labeler, replace: { '[kube-system]': '[default, webhooks]' } }
    ignore failures for a while:
      - { edit: labeler, replace: { 'Policy: Fail': 'Policy: Ignore' } }
      - wait: 30s
      - apply: labeler
    restart the webhook: kubectl rollout restart deployment labeler -n webhooks
