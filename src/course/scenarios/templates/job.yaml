apiVersion: batch/v1
kind: Job
metadata:
  name: report
spec:
  completions: 5
  parallelism: 2
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: report
          image: busybox:1.36
          command: ['sh', '-c', 'sleep 3']
