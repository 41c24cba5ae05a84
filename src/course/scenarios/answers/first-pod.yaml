run:
  right:
    by a command: kubectl run web --image=nginx
  wrong:
    another image: kubectl run web --image=httpd:2.4
    another name: kubectl run nginx --image=nginx:1.27
    a tag that does not exist:
      edit: pod
      replace:
        '1.27': '1.161'
logs:
  right:
    only the last lines: kubectl logs pod/web --tail=3
  wrong:
    describe it: kubectl describe pod web
delete:
  observed: 'false'
  right:
    all Pods: kubectl delete pods --all --wait=false
  wrong:
    stop only the container: kubectl exec web -- nginx -s stop
