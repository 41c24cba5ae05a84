keep:
  observed: 'false'
  right:
    with more Pods:
      - kubectl scale deployment web --replicas=2
      - kubectl patch service web -p '{"spec":{"externalTrafficPolicy":"Local"}}'
  wrong:
    the internal policy: kubectl patch service web -p '{"spec":{"internalTrafficPolicy":"Local"}}'
    session affinity: kubectl patch service web -p '{"spec":{"sessionAffinity":"ClientIP"}}'

all:
  right:
    six Pods: kubectl scale deployment web --replicas=6
  wrong:
    give up the setting: kubectl patch service web -p '{"spec":{"externalTrafficPolicy":"Cluster"}}'
    two Pods: kubectl scale deployment web --replicas=2
