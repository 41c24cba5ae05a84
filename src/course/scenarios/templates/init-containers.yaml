apiVersion: v1
kind: Pod
metadata:
  name: prepared
spec:
  initContainers:
    - name: first
      image: busybox:1.36
      command: ['sh', '-c', 'sleep 3']
    - name: second
      image: busybox:1.36
      command: ['sh', '-c', 'sleep 2']
  containers:
    - name: app
      image: nginx:1.27
