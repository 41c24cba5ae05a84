apiVersion: v1
kind: Pod
metadata:
  name: ubuntu-awake
  labels:
    app: ubuntu
    ver: 20-04-lts
spec:
  containers:
    - name: ubuntu
      image: ubuntu:20.04
      command: ['sleep', 'infinity']
