fix:
  right:
    as a fraction:
      edit: web
      replace:
        'cpu: 500': 'cpu: 0.5'
    as a limit, which sets the request:
      edit: web
      replace:
        'cpu: 500': 'cpu: 500m'
        requests: limits
  wrong:
    fewer Pods: kubectl scale deployment web --replicas=1
    too little: kubectl set resources deployment web --requests=cpu=50m
    no request: kubectl patch deployment web --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/resources"}]'
