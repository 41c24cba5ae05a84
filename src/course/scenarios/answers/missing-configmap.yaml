fix:
  right:
    a plain variable: kubectl set env deployment/web MODE=production
  wrong:
    a key in capitals: kubectl create configmap settings --from-literal=MODE=production
    drop the variable: kubectl set env deployment/web MODE-
    a value that looks equal: kubectl create configmap settings --from-literal=mode=Production
