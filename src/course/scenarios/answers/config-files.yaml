mount:
  right:
    read-only, with a final slash: kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","volumeMounts":[{"name":"page","mountPath":"/usr/share/nginx/html/","readOnly":true}]}]}}}}'
  wrong:
    another folder: kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","volumeMounts":[{"name":"page","mountPath":"/html"}]}]}}}}'
    write the file by hand: kubectl exec deploy/web -- sh -c 'echo Open > /usr/share/nginx/html/index.html'

update:
  observed: '0'
  right:
    replace it and the Pod:
      - kubectl create configmap page --from-literal=index.html=Closed --dry-run=client -o yaml | kubectl replace -f -
      - kubectl rollout restart deployment web
  wrong:
    another key: kubectl patch configmap page -p '{"data":{"index":"Closed"}}'
