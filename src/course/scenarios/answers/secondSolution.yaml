# Both apps as another learner might write them. A task gives a file's text, or replacements in it.
write-pod/pod:
  shop/가게.yml: |
    kind: Pod
    apiVersion: v1
    metadata: { name: web, labels: { tier: front } }
    spec:
      containers:
      - image: ghcr.io/stefanprodan/podinfo:6.14.0
        name: store
write-pod/name:
  shop/가게.yml:
    'name: store': "name: store\n    env: [{ name: PODINFO_UI_MESSAGE, value: 모퉁이 책방 }]"
write-deployment/deployment:
  shop/가게.yml: ''
  shop/front.yml: |
    kind: Deployment
    apiVersion: apps/v1
    metadata: { name: web, namespace: default }
    spec:
      template:
        metadata: { labels: { tier: front, shop: books } }
        spec:
          containers:
          - image: ghcr.io/stefanprodan/podinfo:6.14.0
            name: store
            ports: [{ name: http, containerPort: 9898 }]
            env:
            - { name: PODINFO_UI_MESSAGE, value: 모퉁이 책방 }
      selector: { matchLabels: { tier: front } }
      replicas: 3
write-service/service:
  shop/address.yaml: |
    ---
    apiVersion: v1
    kind: Service
    metadata: { name: web }
    spec:
      type: NodePort
      ports: [{ name: page, port: 80, targetPort: http }]
      selector: { shop: books }
write-probes/probes:
  shop/front.yml:
    'name: store': |-
      name: store
              livenessProbe: { httpGet: { port: http, path: /healthz } }
              readinessProbe: { httpGet: { port: http, path: /readyz }, initialDelaySeconds: 5 }
write-probes/version:
  shop/front.yml: { 6.14.0: 6.14.1 }
write-config/settings:
  shop/settings.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata: { name: web }
    data: { title: 모퉁이 책방, color: '#08735a' }
  shop/front.yml:
    'value: 모퉁이 책방 }': |-
      valueFrom: { configMapKeyRef: { name: web, key: title } } }
              - { name: PODINFO_UI_COLOR, valueFrom: { configMapKeyRef: { name: web, key: color } } }
write-config/password:
  shop/secret.yaml: |
    apiVersion: v1
    kind: Secret
    metadata: { name: cart }
    type: Opaque
    data: { password: Ym9va3M= }
write-config/cart:
  shop/front.yml:
    'env:': |-
      envFrom: [{ secretRef: { name: cart } }]
              env:
              - { name: PODINFO_CACHE_SERVER, value: 'tcp://:$(password)@cart.default:6379' }
write-ingress/ingress:
  shop/door.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: { name: door }
    spec:
      rules:
      - host: shop.example.com
        http:
          paths:
          - { path: /, pathType: Prefix, backend: { service: { name: web, port: { name: page } } } }
write-blog/wordpress:
  blog/pages.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: blog }
    spec:
      replicas: 2
      selector: { matchLabels: { part: pages } }
      template:
        metadata: { labels: { part: pages } }
        spec:
          containers:
          - name: pages
            image: wordpress:7
            readinessProbe: { tcpSocket: { port: 80 } }
write-blog/address:
  blog/door.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: { name: posts }
    spec:
      rules:
      - host: blog.example.com
        http:
          paths:
          - { path: /, pathType: Prefix, backend: { service: { name: posts, port: { number: 8080 } } } }
    ---
    apiVersion: v1
    kind: Service
    metadata: { name: posts }
    spec: { selector: { part: pages }, ports: [{ port: 8080, targetPort: 80 }] }
write-blog/database:
  blog/tables.yaml: |
    apiVersion: v1
    kind: Service
    metadata: { name: db }
    spec: { clusterIP: None, selector: { part: tables }, ports: [{ port: 3306 }] }
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: { name: tables }
    spec:
      serviceName: db
      selector: { matchLabels: { part: tables } }
      template:
        metadata: { labels: { part: tables } }
        spec:
          containers:
          - name: tables
            image: mariadb:12.3
            envFrom: [{ prefix: MARIADB_, secretRef: { name: login } }]
            env:
            - { name: MARIADB_DATABASE, value: wordpress }
            - { name: MARIADB_RANDOM_ROOT_PASSWORD, value: 'yes' }
    ---
    apiVersion: v1
    kind: Secret
    metadata: { name: login }
    stringData: { USER: writer, PASSWORD: '1234' }
write-blog/blog:
  blog/pages.yaml:
    'readinessProbe:': |-
      envFrom: [{ prefix: WORDPRESS_DB_, secretRef: { name: login } }]
              env: [{ name: WORDPRESS_DB_HOST, value: db }]
              readinessProbe:
write-autoscaler/requests:
  shop/front.yml:
    'name: store': |-
      name: store
              resources: { limits: { memory: 0.25Gi }, requests: { memory: 64Mi, cpu: 0.1 } }
write-autoscaler/autoscaler:
  shop/front.yml:
    '  replicas: 3': |-
      ---
      apiVersion: autoscaling/v1
      kind: HorizontalPodAutoscaler
      metadata: { name: web }
      spec:
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web }
        minReplicas: 2
        maxReplicas: 5
        targetCPUUtilizationPercentage: 50
write-claim/claim:
  shop/disk.yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: cart }
    spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1024Mi } } }
  shop/cart.yaml:
    'template:': "strategy: { type: Recreate }\n  template:"
    'containers:': "volumes: [{ name: disk, persistentVolumeClaim: { claimName: cart } }]\n      containers:"
    'args:': "volumeMounts: [{ name: disk, mountPath: /data }]\n          args:"
write-policy/policy:
  shop/wall.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: only-the-shop }
    spec:
      policyTypes: [Ingress]
      podSelector: { matchExpressions: [{ key: app, operator: In, values: [cart] }] }
      ingress: [{ from: [{ podSelector: { matchLabels: { tier: front } } }] }]
