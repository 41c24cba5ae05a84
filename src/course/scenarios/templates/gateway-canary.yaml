# Get its address: ip=$(kubectl get gateway news -o jsonpath='{.status.addresses[0].value}')
# Then try: for i in $(seq 20); do curl -s -H 'Host: news.example.com' $ip | grep Hostname; done
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: news
  annotations:
    # With this line, Apply first runs: minikube addons enable gateway
    kubarium/enable-addon: gateway
spec:
  gatewayClassName: kubarium
  listeners:
    - name: http
      protocol: HTTP
      port: 80
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: news
spec:
  parentRefs:
    - name: news
  hostnames:
    - news.example.com
  rules:
    # The traffic split depends on the weights, not on the number of Pods. Change them and apply again.
    - backendRefs:
        - name: news-v1
          port: 80
          weight: 90
        - name: news-v2
          port: 80
          weight: 10
    # A request with this header always gets the new version.
    - matches:
        - headers:
            - name: x-canary
              value: always
      backendRefs:
        - name: news-v2
          port: 80
---
apiVersion: v1
kind: Service
metadata:
  name: news-v1
spec:
  selector:
    app: news-v1
  ports:
    - port: 80
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: news-v1
spec:
  replicas: 1
  selector:
    matchLabels:
      app: news-v1
  template:
    metadata:
      labels:
        app: news-v1
    spec:
      containers:
        - name: web
          image: traefik/whoami:v1.11
          ports:
            - containerPort: 80
---
apiVersion: v1
kind: Service
metadata:
  name: news-v2
spec:
  selector:
    app: news-v2
  ports:
    - port: 80
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: news-v2
spec:
  replicas: 1
  selector:
    matchLabels:
      app: news-v2
  template:
    metadata:
      labels:
        app: news-v2
    spec:
      containers:
        - name: web
          image: traefik/whoami:v1.11
          ports:
            - containerPort: 80
