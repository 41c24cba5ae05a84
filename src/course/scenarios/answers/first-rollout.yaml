update:
  right:
    edit the file:
      edit: web
      replace:
        nginx:1.27: nginx:1.28
  wrong:
    stop, then start:
      - kubectl delete deployment web --wait=false
      - kubectl create deployment web --image=nginx:1.28 --replicas=3
    change the Pods themselves: kubectl set image pods -l app=web nginx=nginx:1.28
back:
  right:
    apply the old file:
      apply: web
  wrong:
    restart it: kubectl rollout restart deployment web
