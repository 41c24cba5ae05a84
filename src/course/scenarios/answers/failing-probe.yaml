fix:
  right:
    another page:
      edit: web
      replace:
        /ready: /index.html
    a TCP probe: kubectl patch deployment web --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/readinessProbe","value":{"tcpSocket":{"port":80}}}]'
  wrong:
    remove the probe: kubectl patch deployment web --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/readinessProbe"}]'
    a probe that runs true: kubectl patch deployment web --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/readinessProbe","value":{"exec":{"command":["true"]}}}]'
    publish unready Pods: kubectl patch service web -p '{"spec":{"publishNotReadyAddresses":true}}'
