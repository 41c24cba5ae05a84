replicas: 1
schedule: daily
rules:
  - apiGroups: [example.com]
    resources: [backups]
    verbs: [get, list, watch]
