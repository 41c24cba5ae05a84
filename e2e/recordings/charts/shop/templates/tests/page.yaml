apiVersion: v1
kind: Pod
metadata:
  name: {{ include "shop.name" . }}-test
  annotations:
    helm.sh/hook: test
spec:
  restartPolicy: Never
  containers:
    - name: fetch
      image: busybox:1.37
      command: [wget, -qO-, {{ include "shop.name" . }}]
