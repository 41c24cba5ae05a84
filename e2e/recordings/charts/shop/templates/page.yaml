apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "shop.name" . }}
  labels: {{- include "shop.labels" . | nindent 4 }}
data:
  index.html: {{ tpl .Values.greeting . | quote }}
