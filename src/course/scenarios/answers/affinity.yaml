nodes:
  right:
    any disk but a hard disk:
      edit: db
      replace:
        'containers:': |-
          affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: disk, operator: Exists}, {key: disk, operator: NotIn, values: [hdd]}]}]}}}
                containers:
  wrong:
    one kind of disk: kubectl patch deployment db -p '{"spec":{"template":{"spec":{"nodeSelector":{"disk":"ssd"}}}}}'
    close the slow node:
      - kubectl cordon worker-1
      - kubectl rollout restart deployment db

zones:
  right:
    for each revision:
      edit: web
      replace:
        'containers:': |-
          topologySpreadConstraints: [{maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: web}}, matchLabelKeys: [pod-template-hash]}]
                containers:
  wrong:
    only new Pods: kubectl rollout restart deployment web
    over nodes: kubectl patch deployment web -p '{"spec":{"template":{"spec":{"topologySpreadConstraints":[{"maxSkew":1,"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway","labelSelector":{"matchLabels":{"app":"web"}}}]}}}}'
    counts other Pods: kubectl patch deployment web -p '{"spec":{"template":{"spec":{"topologySpreadConstraints":[{"maxSkew":1,"topologyKey":"topology.kubernetes.io/zone","whenUnsatisfiable":"DoNotSchedule","labelSelector":{"matchLabels":{"app":"db"}}}]}}}}'
