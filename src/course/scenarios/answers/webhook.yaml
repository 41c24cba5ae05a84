register:
  right:
    all but its own namespace:
      edit: labeler/webhook.yaml
      replace:
        'matchLabels:': 'matchExpressions:'
        'kubernetes.io/metadata.name: default': '- { key: kubernetes.io/metadata.name, operator: NotIn, values: [webhooks] }'
  wrong:
    the example's path: { edit: labeler/webhook.yaml, replace: { /add-label: /stamp } }
    the example's resource: { edit: labeler/webhook.yaml, replace: { '[pods]': '[secrets]' } }
    its own namespace:
      { edit: labeler/webhook.yaml, replace: { 'name: default': 'name: webhooks' } }

trust:
  right:
    in the file:
      - >-
        sed -i "/clientConfig:/a\      caBundle: $(kubectl get secret labeler -n webhooks -o jsonpath='{.data.tls\.crt}')"
        labeler/webhook.yaml
      - kubectl apply -f labeler/
      - kubectl run first --image=httpd:2.4
  wrong:
    the label by hand:
      - kubectl delete -f labeler/webhook.yaml
      - kubectl run first --image=nginx:1.27 --labels=added-label=yes
    the Pod before the certificate:
      - sed s/Fail/Ignore/ labeler/webhook.yaml | kubectl apply -f -
      - kubectl run first --image=nginx:1.27
      - bash labeler/trust.sh

stop:
  observed: same
  right:
    a patch:
      - kubectl patch deployment labeler -n webhooks -p '{"spec":{"replicas":0}}'
      - wait: 3s
      - { run: kubectl run other --image=httpd:2.4, mayFail: true }
  wrong:
    only stop it: kubectl scale deployment labeler -n webhooks --replicas=0
    its Pod comes back:
      - kubectl delete pods -n webhooks --all --wait=false
      - { run: kubectl run second --image=nginx:1.27, mayFail: true }

ignore:
  right:
    a patch:
      - "kubectl patch mutatingwebhookconfiguration labeler --type=json -p '[{op: replace, path: /webhooks/0/failurePolicy, value: Ignore}]'"
      - kubectl run second --image=nginx:1.27
  wrong:
    delete the configuration:
      - kubectl delete mutatingwebhookconfiguration labeler
      - kubectl run second --image=nginx:1.27
    start the webhook:
      - kubectl scale deployment labeler -n webhooks --replicas=1
      - wait: 5s
      - kubectl run second --image=nginx:1.27
