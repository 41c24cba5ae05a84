share:
  right:
    set the selector:
      - kubectl set selector service shop app=shop
      - kubectl scale deployment stable --replicas=3
      - kubectl scale deployment canary --replicas=1
  wrong:
    only the replicas:
      - kubectl scale deployment canary --replicas=1
      - kubectl scale deployment stable --replicas=3
    a fifth Pod:
      - kubectl set selector service shop app=shop
      - kubectl scale deployment canary --replicas=1

promote:
  right:
    delete the canary:
      - kubectl set image deployment/stable app=traefik/whoami:v1.11
      - kubectl scale deployment stable --replicas=4
      - kubectl delete deployment canary --wait=false
  wrong:
    keep the old image:
      - kubectl scale deployment stable --replicas=4
      - kubectl scale deployment canary --replicas=0
    delete only its Pod:
      - kubectl set image deployment/stable app=traefik/whoami:v1.11
      - kubectl scale deployment stable --replicas=4
      - kubectl delete pods -l track=canary --wait=false
