spread:
  right:
    with wget: kubectl exec client -- sh -c 'for i in 1 2 3; do wget -qO- web; done'
  wrong:
    only list the endpoints: kubectl get endpointslices

stick:
  right:
    with a timeout: kubectl patch service web -p '{"spec":{"sessionAffinity":"ClientIP","sessionAffinityConfig":{"clientIP":{"timeoutSeconds":600}}}}'
  wrong:
    one Pod: kubectl scale deployment web --replicas=1
    only the client's node: kubectl patch service web -p '{"spec":{"internalTrafficPolicy":"Local"}}'
