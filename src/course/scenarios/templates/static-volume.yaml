apiVersion: v1
kind: PersistentVolume
metadata:
  name: photos
spec:
  storageClassName: manual
  capacity:
    storage: 5Gi
  accessModes:
    - ReadWriteMany
  persistentVolumeReclaimPolicy: Retain
  nfs:
    server: nas.example
    path: /photos
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: uploads
spec:
  # Without this line, the default class creates a new volume.
  storageClassName: manual
  accessModes:
    - ReadWriteMany
  resources:
    requests:
      storage: 3Gi
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gallery
spec:
  replicas: 2
  selector:
    matchLabels:
      app: gallery
  template:
    metadata:
      labels:
        app: gallery
    spec:
      volumes:
        - name: uploads
          persistentVolumeClaim:
            claimName: uploads
      containers:
        - name: app
          image: busybox:1.36
          command:
            - sh
            - -c
            - hostname >> /uploads/visitors; sleep 1d
          volumeMounts:
            - name: uploads
              mountPath: /uploads
