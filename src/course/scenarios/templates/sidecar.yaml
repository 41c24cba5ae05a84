apiVersion: v1
kind: Pod
metadata:
  name: with-sidecar
spec:
  restartPolicy: Never
  initContainers:
    - name: log-shipper
      image: busybox:1.36
      restartPolicy: Always
      command: ['sh', '-c', 'while true; do sleep 5; done']
  containers:
    - name: app
      image: busybox:1.36
      command: ['sh', '-c', 'sleep 20']
