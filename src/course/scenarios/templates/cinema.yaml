# A cinema's ticket site: browser → frontend → booking → seats → redis.
# Open cinema.example.com in the Application view.
# To make it fail: kubectl scale deployment seats -n cinema --replicas=0
apiVersion: v1
kind: Namespace
metadata:
  name: cinema
---
apiVersion: v1
kind: Namespace
metadata:
  name: data
---
apiVersion: v1
kind: Namespace
metadata:
  name: monitoring
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: cinema
  namespace: cinema
spec:
  ingressClassName: nginx
  rules:
    - host: cinema.example.com
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: frontend
                port:
                  number: 80
---
# frontend sends /movies/ to movies, and all other requests to booking.
apiVersion: v1
kind: ConfigMap
metadata:
  name: frontend
  namespace: cinema
data:
  default.conf: |
    server {
      listen 80;
      location /movies/ {
        proxy_pass http://movies:8080/;
      }
      location / {
        proxy_pass http://booking:8080;
      }
    }
---
apiVersion: v1
kind: Service
metadata:
  name: frontend
  namespace: cinema
spec:
  selector:
    app: frontend
  ports:
    - port: 80
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: frontend
  namespace: cinema
spec:
  replicas: 2
  selector:
    matchLabels:
      app: frontend
  template:
    metadata:
      labels:
        app: frontend
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
          ports:
            - containerPort: 80
          volumeMounts:
            - name: config
              mountPath: /etc/nginx/conf.d
      volumes:
        - name: config
          configMap:
            name: frontend
---
# A Pod can use only Secrets in its own namespace, so data has a copy of this one.
apiVersion: v1
kind: Secret
metadata:
  name: postgres
  namespace: cinema
stringData:
  password: change-me
---
apiVersion: v1
kind: Service
metadata:
  name: movies
  namespace: cinema
spec:
  selector:
    app: movies
  ports:
    - port: 8080
---
# The example/ images do not exist. Their stand-ins call the hosts in these variables.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: movies
  namespace: cinema
spec:
  selector:
    matchLabels:
      app: movies
  template:
    metadata:
      labels:
        app: movies
    spec:
      containers:
        - name: movies
          image: example/movies:1.0
          ports:
            - containerPort: 8080
          env:
            - name: DB_HOST
              value: postgres.data
            - name: DB_USER
              value: cinema
            - name: DB_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: postgres
                  key: password
---
apiVersion: v1
kind: Service
metadata:
  name: booking
  namespace: cinema
spec:
  selector:
    app: booking
  ports:
    - port: 8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: booking
  namespace: cinema
spec:
  replicas: 2
  selector:
    matchLabels:
      app: booking
  template:
    metadata:
      labels:
        app: booking
    spec:
      containers:
        - name: booking
          image: example/booking:1.0
          ports:
            - containerPort: 8080
          env:
            - name: SEATS_URL
              value: http://seats:8080
            - name: PAYMENT_URL
              value: http://payment:8080
            - name: MAILER_URL
              value: http://mailer:8080
---
apiVersion: v1
kind: Service
metadata:
  name: seats
  namespace: cinema
spec:
  selector:
    app: seats
  ports:
    - port: 8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: seats
  namespace: cinema
spec:
  replicas: 2
  selector:
    matchLabels:
      app: seats
  template:
    metadata:
      labels:
        app: seats
    spec:
      containers:
        - name: seats
          image: example/seats:1.0
          ports:
            - containerPort: 8080
          env:
            - name: REDIS_URL
              value: redis://redis.data:6379
---
apiVersion: v1
kind: Service
metadata:
  name: payment
  namespace: cinema
spec:
  selector:
    app: payment
  ports:
    - port: 8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: payment
  namespace: cinema
spec:
  selector:
    matchLabels:
      app: payment
  template:
    metadata:
      labels:
        app: payment
    spec:
      containers:
        - name: payment
          image: example/payment:1.0
          ports:
            - containerPort: 8080
          env:
            - name: DB_HOST
              value: postgres.data
            - name: DB_USER
              value: cinema
            - name: DB_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: postgres
                  key: password
---
apiVersion: v1
kind: Service
metadata:
  name: mailer
  namespace: cinema
spec:
  selector:
    app: mailer
  ports:
    - port: 8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mailer
  namespace: cinema
spec:
  selector:
    matchLabels:
      app: mailer
  template:
    metadata:
      labels:
        app: mailer
    spec:
      containers:
        - name: mailer
          image: example/mailer:1.0
          ports:
            - containerPort: 8080
---
apiVersion: v1
kind: Service
metadata:
  name: redis
  namespace: data
spec:
  selector:
    app: redis
  ports:
    - port: 6379
---
# redis holds a seat while the customer pays.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: redis
  namespace: data
spec:
  selector:
    matchLabels:
      app: redis
  template:
    metadata:
      labels:
        app: redis
    spec:
      containers:
        - name: redis
          image: redis:7
          ports:
            - containerPort: 6379
---
apiVersion: v1
kind: Secret
metadata:
  name: postgres
  namespace: data
stringData:
  password: change-me
---
apiVersion: v1
kind: Service
metadata:
  name: postgres
  namespace: data
spec:
  clusterIP: None
  selector:
    app: postgres
  ports:
    - port: 5432
---
# postgres keeps the movies and the payments on a volume.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: postgres
  namespace: data
spec:
  serviceName: postgres
  selector:
    matchLabels:
      app: postgres
  template:
    metadata:
      labels:
        app: postgres
    spec:
      containers:
        - name: postgres
          image: postgres:17
          ports:
            - containerPort: 5432
          env:
            - name: POSTGRES_USER
              value: cinema
            - name: POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: postgres
                  key: password
          volumeMounts:
            - name: data
              mountPath: /var/lib/postgresql/data
              subPath: postgres
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 1Gi
---
# Every night, a Job reports the day's sales.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: report
  namespace: data
spec:
  schedule: '0 3 * * *'
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: OnFailure
          containers:
            - name: report
              image: example/report:1.0
              env:
                - name: DB_HOST
                  value: postgres
                - name: DB_USER
                  value: cinema
                - name: DB_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      name: postgres
                      key: password
---
# node-exporter runs on every worker node.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: node-exporter
  namespace: monitoring
spec:
  selector:
    matchLabels:
      app: node-exporter
  template:
    metadata:
      labels:
        app: node-exporter
    spec:
      containers:
        - name: node-exporter
          image: quay.io/prometheus/node-exporter:v1.9.1
          ports:
            - containerPort: 9100
