variable:
  right:
    with envFrom:
      - kubectl create secret generic db --from-literal=POSTGRES_PASSWORD=example
      - kubectl patch deployment db -p '{"spec":{"template":{"spec":{"containers":[{"name":"postgres","envFrom":[{"secretRef":{"name":"db"}}]}]}}}}'
  wrong:
    a plain variable: kubectl set env deployment/db POSTGRES_PASSWORD=example
    encoded twice:
      - kubectl create secret generic db --from-literal=POSTGRES_PASSWORD=ZXhhbXBsZQ==
      - kubectl set env deployment/db --from=secret/db
    a plain variable beside the reference:
      - kubectl create secret generic db --from-literal=POSTGRES_PASSWORD=example
      - kubectl patch deployment db -p '{"spec":{"template":{"spec":{"containers":[{"name":"postgres","envFrom":[{"secretRef":{"name":"db"}}]}]}}}}'
      - kubectl set env deployment/db POSTGRES_PASSWORD=example

file:
  observed: example
  right:
    from a shell:
      - apply: backup
      - wait: 6s
      - echo "cd /etc/db; cat *" | kubectl exec -i backup -- sh
  wrong:
    read the Secret by the API:
      - apply: backup
      - kubectl get secret db -o yaml
    read another file:
      - apply: backup
      - wait: 6s
      - kubectl exec backup -- cat /etc/hostname
