fix:
  right:
    half a gibibyte:
      edit: cache
      replace:
        100Mi: 0.5Gi
    in bytes:
      edit: cache
      replace:
        100Mi: '300000000'
  wrong:
    raise the request: kubectl set resources deployment cache --requests=memory=100Mi
    too high a limit: kubectl set resources deployment cache --limits=memory=1Gi
    no limit: kubectl patch deployment cache --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/resources/limits"}]'
    allocate less:
      edit: cache
      replace:
        200M: 20M
