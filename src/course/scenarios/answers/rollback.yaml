break:
  observed: '3'
  right:
    another missing tag: kubectl set image deployment/web nginx=nginx:9.9
  wrong:
    an image that exists: kubectl set image deployment/web nginx=nginx:1.28

undo:
  observed: '3'
  right:
    set the old image: kubectl set image deployment/web nginx=nginx:1.27
  wrong:
    restart it: kubectl rollout restart deployment web
    a newer image: kubectl set image deployment/web nginx=nginx:1.28
    delete and create it:
      - kubectl delete deployment web --wait=false
      - kubectl create deployment web --image=nginx:1.27 --replicas=4
