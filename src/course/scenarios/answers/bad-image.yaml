fix:
  right:
    a variant of the tag: kubectl set image deployment/web nginx=nginx:1.27-alpine
  wrong:
    delete the Pods: kubectl delete pods -l app=web --wait=false
    another version: kubectl set image deployment/web nginx=nginx:latest
    only the Pods' image: kubectl set image pods -l app=web nginx=nginx:1.27
