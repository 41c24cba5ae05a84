fix:
  right:
    relabel the Pods: kubectl label pods -l app=web app=website --overwrite
    expose it anew:
      - kubectl delete service web --wait=false
      - kubectl expose deployment web --port=80
  wrong:
    restart the Pods: kubectl rollout restart deployment web
    another Pod with the label: kubectl run other --image=traefik/whoami:v1.11 --labels=app=website
