apiVersion: batch/v1
kind: Job
metadata:
  name: unlucky
spec:
  backoffLimit: 3
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: unlucky
          image: busybox:1.36
          command: ['sh', '-c', 'sleep 1; exit 1']
