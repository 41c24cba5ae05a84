write:
  right:
    with content: kubectl exec deploy/app -- sh -c 'echo 1 > /tmp/a; echo 2 > /cache/b; echo 3 > /data/c'
  wrong:
    all in one folder: kubectl exec deploy/app -- touch /tmp/a /tmp/b /tmp/c

container:
  observed: b, c
  right:
    end its process: kubectl exec deploy/app -- nginx -s stop
  wrong:
    delete the Pod: kubectl delete pod ${{ pod }} --wait=false

pod:
  observed: c
  right:
    restart the Deployment: kubectl rollout restart deployment app
  wrong:
    kill the container again:
      fault:
        kind: kill-container
        target: default/${{ pod }}
    delete the claim too:
      - kubectl delete pod/${{ pod }} pvc/data --wait=false
      - wait: 5s
      - apply: app
