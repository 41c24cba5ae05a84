id: shop
title: A database and a rollout
start:
  cluster: playground
  steps:
    - run: kubectl create deployment web --image=nginx:1.27 --replicas=3
tasks:
  - id: database
    text: Start MySQL as the Pod `db`.
    check:
      - ready: pod/db
      - run: kubectl exec db -- mysqladmin ping -pexample
        contains: alive
    solution:
      - run: kubectl run db --image=mysql:8.4 --env=MYSQL_ROOT_PASSWORD=example
  - id: rollout
    text: Update `web` to `nginx:1.28`.
    check:
      - ready: deployment/web
      - run: kubectl get deployment web -o wide
        contains: nginx:1.28
    solution:
      - run: kubectl set image deployment/web nginx=nginx:1.28
