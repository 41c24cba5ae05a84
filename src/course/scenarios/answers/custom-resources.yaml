define:
  observed: '0'
  right:
    on one line:
      - apply: backups
      - wait: 1s
      - "echo '{apiVersion: example.com/v1, kind: Backup, metadata: {name: nightly}, spec: {database: orders, keep: 7}}' | sed '1i ---' | kubectl create -f -"
  wrong:
    only the definition:
      apply: backups

validate:
  right:
    a rule in CEL:
      edit: backups
      replace:
        'type: integer': '{type: integer, x-kubernetes-validations: [{rule: self > 0}]}'
  wrong:
    zero is allowed:
      edit: backups
      replace:
        'type: integer': '{type: integer, minimum: 0}'
    delete the definition:
      - kubectl delete crd backups.example.com --wait=false
      - wait: 6s
      - edit: backups
        replace:
          'type: integer': '{type: integer, minimum: 1}'
      - wait: 1s
      - apply: nightly
