global:
  team: sales
replicas: 1
greeting: "Hello from {{ .Release.Name }}"
resources:
  requests: { cpu: 10m, memory: 16Mi }
cache:
  enabled: true
