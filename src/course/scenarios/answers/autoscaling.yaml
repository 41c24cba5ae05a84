autoscaler:
  right:
    the default minimum: kubectl autoscale deployment web --cpu=50% --max=4
  wrong:
    the default target: kubectl autoscale deployment web --min=1 --max=4
    fifty thousandths: kubectl autoscale deployment web --cpu=50m --min=1 --max=4

up:
  right:
    a faster loop:
      edit: load
      replace:
        sleep 0.3: sleep 0.2
  wrong:
    scale by hand: kubectl scale deployment web --replicas=4

down:
  right:
    a shorter window:
      - kubectl delete pod load --wait=false
      - kubectl patch hpa web -p '{"spec":{"behavior":{"scaleDown":{"stabilizationWindowSeconds":0}}}}'
  wrong:
    lower the maximum:
      - kubectl delete pod load --wait=false
      - kubectl patch hpa web -p '{"spec":{"maxReplicas":1}}'
