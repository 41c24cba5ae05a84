# Get its address: ip=$(kubectl get gateway bank -o jsonpath='{.status.addresses[0].value}')
# Then try: curl -kv --resolve bank.example.com:443:$ip https://bank.example.com
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: bank
  annotations:
    # With this line, Apply first runs: minikube addons enable gateway
    kubarium/enable-addon: gateway
spec:
  gatewayClassName: kubarium
  listeners:
    - name: http
      protocol: HTTP
      port: 80
    - name: https
      protocol: HTTPS
      port: 443
      hostname: bank.example.com
      tls:
        certificateRefs:
          - name: bank-tls
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: bank
spec:
  parentRefs:
    - name: bank
      sectionName: https
  hostnames:
    - bank.example.com
  rules:
    - backendRefs:
        - name: bank
          port: 80
---
# Plain HTTP is redirected to HTTPS.
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: bank-redirect
spec:
  parentRefs:
    - name: bank
      sectionName: http
  hostnames:
    - bank.example.com
  rules:
    - filters:
        - type: RequestRedirect
          requestRedirect:
            scheme: https
            statusCode: 301
---
apiVersion: v1
kind: Secret
metadata:
  name: bank-tls
type: kubernetes.io/tls
# A self-signed placeholder for bank.example.com. Make your own with: openssl req -x509
stringData:
  tls.crt: |
    -----BEGIN CERTIFICATE-----
    QSBwbGFjZWhvbGRlciBmcm9tIEt1YmFyaXVtLCB3aXRob3V0IGNyeXB0b2dyYXBo
    eS4geyJrZXkiOiJiYW5rIiwic3ViamVjdCI6Ii9DTj1iYW5rLmV4YW1wbGUuY29t
    IiwiaXNzdWVyIjoiL0NOPWJhbmsuZXhhbXBsZS5jb20iLCJ1bnRpbCI6NDEwMjQ0
    NDgwMDAwMDAwMCwibmFtZXMiOlsiRE5TOmJhbmsuZXhhbXBsZS5jb20iXSwiZnJv
    bSI6MTcwNDA2NzIwMDAwMDAwMH0=
    -----END CERTIFICATE-----
  tls.key: |
    -----BEGIN PRIVATE KEY-----
    QSBwbGFjZWhvbGRlciBmcm9tIEt1YmFyaXVtLCB3aXRob3V0IGNyeXB0b2dyYXBo
    eS4geyJrZXkiOiJiYW5rIn0=
    -----END PRIVATE KEY-----
---
apiVersion: v1
kind: Service
metadata:
  name: bank
spec:
  selector:
    app: bank
  ports:
    - port: 80
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: bank
spec:
  replicas: 1
  selector:
    matchLabels:
      app: bank
  template:
    metadata:
      labels:
        app: bank
    spec:
      containers:
        - name: web
          image: traefik/whoami:v1.11
          ports:
            - containerPort: 80
