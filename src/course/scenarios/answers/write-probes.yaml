probes:
  right:
    no leading slash: { edit: shop/web.yaml, replace: { /readyz: readyz } }
  wrong:
    a misspelled path: { edit: shop/web.yaml, replace: { /healthz: /health } }
    the port of the Service: { edit: shop/web.yaml, replace: { "9898\n---": "80\n---" } }
    one probe: { edit: shop/web.yaml, replace: { livenessProbe: startupProbe } }
version:
  right:
    a command, and then the file:
      - kubectl set image deployment/web web=stefanprodan/podinfo:6.14.1
      - sed -i s/6.14.0/6.14.1/ shop/web.yaml
  wrong:
    only a command: kubectl set image deployment/web web=stefanprodan/podinfo:6.14.1
    only the file: sed -i s/6.14.0/6.14.1/ shop/web.yaml
