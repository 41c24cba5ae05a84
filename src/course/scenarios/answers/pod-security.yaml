enforce:
  observed: 'true'
  right:
    with a warning too: kubectl label namespace default pod-security.kubernetes.io/enforce=baseline pod-security.kubernetes.io/warn=restricted
  wrong:
    only warn: kubectl label namespace default pod-security.kubernetes.io/warn=baseline
    an annotation: kubectl annotate namespace default pod-security.kubernetes.io/enforce=baseline

comply:
  right:
    edit the file:
      edit: web
      replace:
        'replicas: 1': 'replicas: 3'
        'privileged: true': 'allowPrivilegeEscalation: false'
  wrong:
    only scale: kubectl scale deployment web --replicas=3
    lift the level for a moment:
      - kubectl label namespace default pod-security.kubernetes.io/enforce-
      - kubectl scale deployment web --replicas=3
      - wait: 2s
      - kubectl label namespace default pod-security.kubernetes.io/enforce=baseline
