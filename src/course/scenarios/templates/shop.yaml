# A bookshop: browser → web → catalog. catalog refers to stock but never calls it.
apiVersion: v1
kind: Namespace
metadata:
  name: bookshop
---
# The Ingress routes requests for this host to the web Service.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: bookshop
  namespace: bookshop
spec:
  ingressClassName: nginx
  rules:
    - host: books.example.com
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: web
                port:
                  number: 80
---
# Each Service gives one name and address to the Pods that it selects.
apiVersion: v1
kind: Service
metadata:
  name: web
  namespace: bookshop
spec:
  selector:
    app: web
  ports:
    - port: 80
      targetPort: 80
---
apiVersion: v1
kind: Service
metadata:
  name: catalog
  namespace: bookshop
spec:
  selector:
    app: catalog
  ports:
    - port: 5678
      targetPort: 5678
---
apiVersion: v1
kind: Service
metadata:
  name: stock
  namespace: bookshop
spec:
  selector:
    app: stock
  ports:
    - port: 6379
      targetPort: 6379
---
# web reads site.conf as a file, and catalog gets STOCK_HOST as a variable.
apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
  namespace: bookshop
data:
  STOCK_HOST: stock
  site.conf: |
    server {
      listen 80;
      location /books/ {
        proxy_pass http://catalog:5678/;
      }
      location / {
        root /usr/share/nginx/html;
      }
    }
---
apiVersion: v1
kind: Secret
metadata:
  name: stock-login
  namespace: bookshop
data:
  PASSWORD: bm90LWEtcmVhbC1vbmU=
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: stock-data
  namespace: bookshop
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 1Gi
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  namespace: bookshop
spec:
  replicas: 2
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
          readinessProbe:
            httpGet:
              path: /
              port: 80
            periodSeconds: 5
          volumeMounts:
            - name: site
              mountPath: /etc/nginx/conf.d
      volumes:
        - name: site
          configMap:
            name: settings
            items:
              - key: site.conf
                path: site.conf
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: catalog
  namespace: bookshop
spec:
  replicas: 2
  selector:
    matchLabels:
      app: catalog
  template:
    metadata:
      labels:
        app: catalog
      annotations:
        kubarium/cpu-per-request: 7ms
    spec:
      containers:
        - name: catalog
          image: hashicorp/http-echo:1.0
          args: ['-text=312 books in stock']
          env:
            - name: STOCK_HOST
              valueFrom:
                configMapKeyRef:
                  name: settings
                  key: STOCK_HOST
            - name: STOCK_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: stock-login
                  key: PASSWORD
          resources:
            requests:
              cpu: 100m
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: stock
  namespace: bookshop
spec:
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: stock
  template:
    metadata:
      labels:
        app: stock
    spec:
      containers:
        - name: redis
          image: redis:7
          volumeMounts:
            - name: data
              mountPath: /data
      volumes:
        - name: data
          persistentVolumeClaim:
            claimName: stock-data
---
# Only the web Pods can call catalog.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: only-web
  namespace: bookshop
spec:
  podSelector:
    matchLabels:
      app: catalog
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app: web
      ports:
        - port: 5678
          protocol: TCP
---
# Under load on books.example.com/books/, catalog scales from 2 to at most 5 Pods.
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: catalog
  namespace: bookshop
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: catalog
  minReplicas: 2
  maxReplicas: 5
  metrics:
    - type: Resource
      resource:
        name: cpu
        target:
          type: Utilization
          averageUtilization: 50
