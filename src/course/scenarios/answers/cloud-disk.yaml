class:
  right:
    allow expansion afterwards:
      - apply: ssd
      - kubectl patch storageclass ssd -p '{"allowVolumeExpansion":true}'
  wrong:
    unchanged:
      apply: ssd

expand:
  right:
    more:
      - kubectl exec deploy/db -- dd if=/dev/zero of=/data/orders bs=1M count=1500 || true
      - edit: data
        replace:
          1Gi: 5Gi
  wrong:
    only fill it: kubectl exec deploy/db -- dd if=/dev/zero of=/data/orders bs=1M count=1500 || true

update:
  observed: waits
  right:
    in the manifest:
      edit: db
      replace:
        'redis:7.2': 'redis:7.4'
  wrong:
    a second replica: kubectl scale deploy db --replicas=2

strategy:
  right:
    allow one unavailable Pod: kubectl patch deploy db -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":0,"maxUnavailable":1}}}}'
  wrong:
    roll back: kubectl rollout undo deploy db

fail:
  right:
    also delete the Pod:
      - fault:
          kind: stop
          target: ${{ node }}
          how: power
      - kubectl cordon ${{ node }}
      - kubectl delete pod -l app=db --wait=false
  wrong:
    only cordon it: kubectl cordon ${{ node }}

free:
  right:
    without a value: kubectl taint node ${{ node }} node.kubernetes.io/out-of-service:NoExecute
  wrong:
    delete the Pods: kubectl delete pod -l app=db --wait=false
