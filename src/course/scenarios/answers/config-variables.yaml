use:
  right:
    with envFrom:
      - kubectl create configmap settings --from-literal=COLOR=blue
      - kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","envFrom":[{"configMapRef":{"name":"settings"}}]}]}}}}'
  wrong:
    a plain variable: kubectl set env deployment/web COLOR=blue
    a plain variable beside the reference:
      - kubectl create configmap settings --from-literal=COLOR=blue
      - kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","envFrom":[{"configMapRef":{"name":"settings"}}]}]}}}}'
      - kubectl set env deployment/web COLOR=blue

change:
  observed: blue
  right:
    replace the ConfigMap: kubectl create configmap settings --from-literal=COLOR=green --dry-run=client -o yaml | kubectl replace -f -
  wrong:
    change the Deployment: kubectl set env deployment/web COLOR=green
    a key in lower case: kubectl patch configmap settings -p '{"data":{"color":"green"}}'

restart:
  right:
    delete the Pods: kubectl delete pods -l app=web --wait=false
  wrong:
    a plain variable: kubectl set env deployment/web COLOR=green
    delete only one Pod: kubectl delete $(kubectl get pods -l app=web -o name | head -1) --wait=false
