apiVersion: example.com/v1
kind: Backup
metadata:
  name: {{ .Release.Name }}
  annotations:
    helm.sh/resource-policy: keep
spec:
  schedule: {{ .Values.schedule }}
