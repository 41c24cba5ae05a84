apiVersion: v1
kind: Pod
metadata:
  name: too-large
spec:
  containers:
    - name: app
      image: nginx:1.27
      resources:
        requests:
          cpu: '16'
          memory: 64Gi
