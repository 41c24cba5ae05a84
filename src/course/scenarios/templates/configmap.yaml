apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
data:
  GREETING: hello
---
apiVersion: v1
kind: Pod
metadata:
  name: configured
spec:
  containers:
    - name: app
      image: nginx:1.27
      env:
        - name: GREETING
          valueFrom:
            configMapKeyRef:
              name: settings
              key: GREETING
