id: week-4
question: Why does the shop restart?
lead: The app needs 20 seconds before it can respond to its liveness probe.

# These steps prepare the cluster.
start:
  steps:
    - image: shop/web:v1
      description: start=20s

# Each control changes a field of a file below. Its first value is the default.
controls:
  - id: delay
    path: spec.containers[0].livenessProbe.initialDelaySeconds
    values: [0, 5, 30]

action:
  label: Start the app
  steps:
    - apply: web.yaml
duration: 45s

picture:
  show: time
  subject: Pod/default/web
measure: restarts

goal:
  text: the app never restarts
  when: { atMost: 0 }
  solution: { delay: 30 }

real: A real app's startup time varies, so a startup probe is safer than a fixed delay.

files:
  web.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: web
    spec:
      containers:
      - name: web
        image: shop/web:v1
        ports:
        - containerPort: 80
        livenessProbe:
          initialDelaySeconds: 0
          periodSeconds: 3
          httpGet:
            path: /
            port: 80
