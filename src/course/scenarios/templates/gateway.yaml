# Get its address: ip=$(kubectl get gateway store -o jsonpath='{.status.addresses[0].value}')
# Then try: curl -H 'Host: store.example.com' $ip/basket
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: store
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
  name: store
spec:
  parentRefs:
    - name: store
  hostnames:
    - store.example.com
  rules:
    - backendRefs:
        - name: catalog
          port: 80
    # The longer prefix wins, regardless of the order of the rules.
    - matches:
        - path:
            type: PathPrefix
            value: /basket
      backendRefs:
        - name: basket
          port: 80
---
apiVersion: v1
kind: Service
metadata:
  name: catalog
spec:
  selector:
    app: catalog
  ports:
    - port: 80
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: catalog
spec:
  replicas: 2
  selector:
    matchLabels:
      app: catalog
  template:
    metadata:
      labels:
        app: catalog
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
  name: basket
spec:
  selector:
    app: basket
  ports:
    - port: 80
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: basket
spec:
  replicas: 1
  selector:
    matchLabels:
      app: basket
  template:
    metadata:
      labels:
        app: basket
    spec:
      containers:
        - name: web
          image: traefik/whoami:v1.11
          ports:
            - containerPort: 80
