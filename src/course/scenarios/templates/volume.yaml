apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: notes
spec:
  accessModes:
    - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
---
apiVersion: v1
kind: Pod
metadata:
  name: writer
spec:
  volumes:
    - name: notes
      persistentVolumeClaim:
        claimName: notes
  containers:
    - name: app
      image: busybox:1.36
      command:
        - sh
        - -c
        - date > /notes/started; sleep 1d
      volumeMounts:
        - name: notes
          mountPath: /notes
