apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "shop.name" . }}
  labels: {{- include "shop.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
  selector:
    matchLabels: {{- include "shop.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "shop.labels" . | nindent 8 }}
      annotations:
        checksum/page: {{ include (print .Template.BasePath "/page.yaml") . | sha256sum }}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: web
          image: nginx:{{ .Chart.AppVersion }}
          ports: [{ name: http, containerPort: 80 }]
          readinessProbe:
            httpGet: { path: /, port: http }
            periodSeconds: 1
          resources: {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts: [{ name: page, mountPath: /usr/share/nginx/html }]
      volumes:
        - name: page
          configMap:
            name: {{ include "shop.name" . }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "shop.name" . }}
spec:
  selector: {{- include "shop.selector" . | nindent 4 }}
  ports: [{ port: 80, targetPort: http }]
{{- if .Capabilities.APIVersions.Has "policy/v1/PodDisruptionBudget" }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "shop.name" . }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "shop.selector" . | nindent 6 }}
  {{- if semverCompare "^1.31.0-0" .Capabilities.KubeVersion.Version }}
  unhealthyPodEvictionPolicy: AlwaysAllow
  {{- end }}
{{- end }}
