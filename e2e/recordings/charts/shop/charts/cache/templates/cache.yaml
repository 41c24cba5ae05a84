apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}-cache
  labels:
    team: {{ .Values.global.team }}
spec:
  serviceName: {{ .Release.Name }}-cache
  selector:
    matchLabels: { app: cache }
  template:
    metadata:
      labels: { app: cache }
    spec:
      containers:
        - name: cache
          image: {{ required "image is required" .Values.image }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-cache
spec:
  clusterIP: None
  selector: { app: cache }
  ports: [{ port: 6379 }]
