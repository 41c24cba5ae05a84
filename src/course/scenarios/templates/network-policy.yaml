apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: web-for-friends
spec:
  podSelector:
    matchLabels:
      app: web
  policyTypes:
    - Ingress
  ingress:
    - from:
        - podSelector:
            matchLabels:
              role: friend
      ports:
        - port: 80
---
apiVersion: v1
kind: Pod
metadata:
  name: web
  labels:
    app: web
spec:
  containers:
    - name: web
      image: nginx:1.27
      ports:
        - containerPort: 80
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector:
    app: web
  ports:
    - port: 80
---
apiVersion: v1
kind: Pod
metadata:
  name: friend
  labels:
    role: friend
spec:
  containers:
    - name: shell
      image: busybox:1.37
      command:
        [
          'sh',
          '-c',
          'while true; do wget -q -T 2 -O /dev/null http://web && echo allowed || echo refused; sleep 5; done',
        ]
---
apiVersion: v1
kind: Pod
metadata:
  name: stranger
spec:
  containers:
    - name: shell
      image: busybox:1.37
      command:
        [
          'sh',
          '-c',
          'while true; do wget -q -T 2 -O /dev/null http://web && echo allowed || echo refused; sleep 5; done',
        ]
