id: write-autoscaler
title:
  en: Write an autoscaler
  ko: 오토스케일러 작성하기
minutes: 7
domains: [cka/workloads, ckad/configuration]
background: chapter-resources/autoscaler
about:
  en: Say what one Pod of your shop needs, and let the traffic decide how many run.
  ko: 쇼핑몰의 Pod 하나에 필요한 리소스를 정하고, Pod 수는 트래픽에 맡깁니다.
captions: state
project: shop
start:
  steps:
    - run: minikube addons enable ingress
    - run: minikube addons enable metrics-server
    - image: stefanprodan/podinfo:6.14.0
      description: cpu=40ms
    - image: ghcr.io/stefanprodan/podinfo:6.14.0
      description: cpu=40ms
    - image: stefanprodan/podinfo:6.14.1
      description: cpu=40ms
    - image: ghcr.io/stefanprodan/podinfo:6.14.1
      description: cpu=40ms
    - wait: 20s
  check:
    - ready: deployment/web
      label:
        en: The Deployment `web` is ready
        ko: Deployment `web`이 준비되었습니다
    - request: service/web:80
      label:
        en: The Service `web` answers on port 80
        ko: Service `web`이 80번 포트에서 응답합니다
tasks:
  - id: requests
    text:
      en: An autoscaler compares a Pod’s usage with its request. Make the container of `web` request `100m` of CPU and `64Mi` of memory, and limit its memory to `256Mi`.
      ko: 오토스케일러는 Pod의 사용량을 요청량과 비교합니다. `web`의 컨테이너가 CPU `100m`과 메모리 `64Mi`를 요청하게 하고, 메모리를 `256Mi`로 제한하세요.
    example: |2
              - name: nginx
                resources:
                  requests:
                    cpu: 250m
                    memory: 32Mi
                  limits:
                    memory: 128Mi
    view: application
    open: shop/web.yaml
    hints:
      - en: '`resources` lines up with `image`. It has `requests` and `limits`, and each of them takes `cpu` and `memory`.'
        ko: '`resources`는 `image`와 열을 맞춥니다. 그 아래에 `requests`와 `limits`를 두고, 각각에 `cpu`나 `memory`를 적습니다.'
    check:
      - get: deployment/web
        cel: object.spec.template.spec.containers.filter(c, c.image.contains('podinfo')).map(c, c.resources.requests.cpu + ', ' + c.resources.requests.memory)[0]
        equals: 100m, 64Mi
        label:
          en: It requests `100m` and `64Mi`
          ko: 요청량이 `100m`, `64Mi`입니다
      - get: deployment/web
        cel: object.spec.template.spec.containers.filter(c, c.image.contains('podinfo'))[0].resources.limits.memory
        atLeast: 256Mi
        atMost: 256Mi
        label:
          en: Its memory limit is `256Mi`
          ko: 메모리 제한이 `256Mi`입니다
      - ready: deployment/web
        label:
          en: The Deployment `web` is ready
          ko: Deployment `web`이 준비되었습니다
      - inFiles: [deployment/web]
    writes:
      shop/web.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: web
        spec:
          replicas: 3
          selector:
            matchLabels:
              app: web
          template:
            metadata:
              labels:
                app: web
            spec:
              containers:
                - name: web
                  image: stefanprodan/podinfo:6.14.1
                  envFrom:
                    - configMapRef:
                        name: web
                  env:
                    - name: PASSWORD
                      valueFrom:
                        secretKeyRef:
                          name: cart
                          key: password
                    - name: PODINFO_CACHE_SERVER
                      value: tcp://:$(PASSWORD)@cart:6379
                  readinessProbe:
                    httpGet:
                      path: /readyz
                      port: 9898
                  livenessProbe:
                    httpGet:
                      path: /healthz
                      port: 9898
                  resources:
                    requests:
                      cpu: 100m
                      memory: 64Mi
                    limits:
                      memory: 256Mi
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
              targetPort: 9898
    solution:
      - run: kubectl apply -f shop/
    after:
      en: The scheduler now reserves a tenth of a CPU for each Pod. To an autoscaler, that is 100%.
      ko: 이제 스케줄러가 Pod마다 CPU 0.1개를 예약합니다. 오토스케일러는 이 양을 100%로 봅니다.

  - id: autoscaler
    text:
      en: Write a HorizontalPodAutoscaler `web` that keeps the Deployment `web` at 50% CPU, with 2 to 5 Pods. Remove `replicas` from the Deployment’s file, or every Apply would reset the number. **The shop then drops to one Pod** until the autoscaler acts.
      ko: '`web`의 Pod를 2~5개로 조절해 CPU 사용률을 50%로 유지하는 HorizontalPodAutoscaler `web`을 작성하세요. 적용할 때마다 Pod 수가 되돌아가지 않도록 Deployment 파일의 `replicas`는 지우세요. 이때 **Pod가 잠시 1개로 줄어듭니다.**'
    fullExample: |
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata:
        name: news
      spec:
        scaleTargetRef:
          apiVersion: apps/v1
          kind: Deployment
          name: news
        minReplicas: 1
        maxReplicas: 10
        metrics:
          - type: Resource
            resource:
              name: cpu
              target:
                type: Utilization
                averageUtilization: 80
    files:
      shop/autoscaler.yaml: ''
    open: shop/autoscaler.yaml
    hints:
      - en: '`scaleTargetRef` names the Deployment to scale. `averageUtilization` is the percentage, without `%`.'
        ko: '`scaleTargetRef`에는 Pod 수를 조절할 Deployment를, `averageUtilization`에는 목표 사용률을 `%` 없이 적습니다.'
      - en: 'kubectl can write the file for you: `kubectl autoscale deployment NAME --cpu=NUMBER% --min=NUMBER --max=NUMBER --dry-run=client -o yaml > shop/autoscaler.yaml`'
        ko: 'kubectl로 파일을 만들 수도 있습니다: `kubectl autoscale deployment NAME --cpu=NUMBER% --min=NUMBER --max=NUMBER --dry-run=client -o yaml > shop/autoscaler.yaml`'
    check:
      - get: hpa/web
        jsonpath: '{.spec.minReplicas}–{.spec.maxReplicas}, {.spec.metrics[?(@.resource.name=="cpu")].resource.target.averageUtilization}%'
        equals: 2–5, 50%
        label:
          en: It aims for 50% with 2 to 5 Pods
          ko: 목표는 50%, Pod는 2~5개입니다
      - get: hpa/web
        cel: |-
          object.spec.scaleTargetRef.name == 'web' && has(object.status.conditions) &&
            object.status.conditions.exists(c, c.type == 'ScalingActive' && c.status == 'True')
        label:
          en: It has measured the Pods of `web`
          ko: '`web`의 사용량을 측정했습니다'
        found:
          en: This can take a minute. If it takes longer, check `scaleTargetRef`.
          ko: 1분쯤 걸릴 수 있습니다. 더 걸리면 `scaleTargetRef`를 확인하세요.
      - get: deployment/web
        cel: '!object.metadata.annotations[''kubectl.kubernetes.io/last-applied-configuration''].matches(''"replicas":[0-9]'')'
        label:
          en: The manifest has no `replicas`
          ko: 매니페스트에 `replicas`가 없습니다
        found:
          en: It was last applied with `replicas`.
          ko: 마지막으로 적용한 Deployment에 `replicas`가 있습니다.
      - inFiles: [deployment/web, hpa/web]
    within: 2m
    writes:
      shop/autoscaler.yaml: |
        apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata:
          name: web
        spec:
          scaleTargetRef:
            apiVersion: apps/v1
            kind: Deployment
            name: web
          minReplicas: 2
          maxReplicas: 5
          metrics:
            - type: Resource
              resource:
                name: cpu
                target:
                  type: Utilization
                  averageUtilization: 50
      shop/web.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: web
        spec:
          selector:
            matchLabels:
              app: web
          template:
            metadata:
              labels:
                app: web
            spec:
              containers:
                - name: web
                  image: stefanprodan/podinfo:6.14.1
                  envFrom:
                    - configMapRef:
                        name: web
                  env:
                    - name: PASSWORD
                      valueFrom:
                        secretKeyRef:
                          name: cart
                          key: password
                    - name: PODINFO_CACHE_SERVER
                      value: tcp://:$(PASSWORD)@cart:6379
                  readinessProbe:
                    httpGet:
                      path: /readyz
                      port: 9898
                  livenessProbe:
                    httpGet:
                      path: /healthz
                      port: 9898
                  resources:
                    requests:
                      cpu: 100m
                      memory: 64Mi
                    limits:
                      memory: 256Mi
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
              targetPort: 9898
    solution:
      - run: kubectl apply -f shop/
    after:
      en: Without `replicas`, the Deployment fell back to its default of 1, and the autoscaler raised that to your minimum. This happens only once, so on a real shop, do it when traffic is low.
      ko: '`replicas`를 지우자 Pod 수가 기본값인 1개로 줄었고, 오토스케일러가 최솟값까지 다시 늘렸습니다. 처음 한 번만 생기는 일이지만, 실제 서비스라면 한가한 시간에 적용하세요.'

  - id: visitors
    text:
      en: 'Test it with a Pod that calls your shop in a loop: `kubectl run visitors --image=busybox:1.36 -- sh -c "while sleep 0.1; do wget -qO- web; done"`'
      ko: '쇼핑몰을 계속 호출하는 Pod로 시험해 보세요: `kubectl run visitors --image=busybox:1.36 -- sh -c "while sleep 0.1; do wget -qO- web; done"`'
    panel: terminal
    hints:
      - en: The autoscaler measures every 15 seconds. `kubectl get hpa web` shows the usage.
        ko: 오토스케일러는 15초마다 측정합니다. 사용률은 `kubectl get hpa web` 명령으로 볼 수 있습니다.
    visit: service/web:80
    buttons:
      - label: { en: Look in the cart, ko: 장바구니 보기 }
        request: service/web:80/cache/cart
        responses:
          404: { en: The cart is empty., ko: 장바구니가 비어 있습니다. }
      - label: { en: Put a book in, ko: 책 담기 }
        request: service/web:80/cache/cart
        method: POST
        body: { en: book, ko: 책 }
        responses:
          202: { en: Done. Now look in the cart., ko: 담았습니다. 장바구니를 확인해 보세요. }
      - label: { en: Empty the cart, ko: 장바구니 비우기 }
        request: service/web:80/cache/cart
        method: DELETE
        responses:
          202: { en: The cart was emptied., ko: 장바구니를 비웠습니다. }
    check:
      - get: hpa/web
        jsonpath: '{.status.currentMetrics[?(@.resource.name=="cpu")].resource.current.averageUtilization}'
        atLeast: 30
        label:
          en: The Pods are busy
          ko: Pod에 부하가 걸립니다
        found:
          en: The CPU usage is ${{ value }}%.
          ko: CPU 사용률은 ${{ value }}%입니다.
      - ready: deployment/web
        jsonpath: '{.spec.replicas}'
        atLeast: 4
        label:
          en: '`web` has grown to at least 4 Pods'
          ko: '`web`의 Pod가 4개 이상으로 늘었습니다'
        found:
          en: It has ${{ value }}.
          ko: ${{ value }}개입니다.
      - inFiles: [deployment/web, hpa/web]
    within: 3m
    solution:
      - run: kubectl run visitors --image=busybox:1.36 -- sh -c "while sleep 0.1; do wget -qO- web; done"
    after:
      en: Your shop grew without a change to your files. It shrinks about 5 minutes after the visitors leave. This lesson makes each request expensive, so the real podinfo needs far more traffic.
      ko: 파일을 고치지 않았는데도 Pod가 늘었습니다. 요청이 끊기면 약 5분 뒤에 다시 줄어듭니다. 이 수업에서는 요청마다 CPU를 많이 쓰게 해 두었으므로, 실제 podinfo에는 트래픽이 훨씬 많이 필요합니다.
    result:
      show: time
      subject: Deployment/default/web
files:
  shop/web.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 3
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
            - name: web
              image: stefanprodan/podinfo:6.14.1
              envFrom:
                - configMapRef:
                    name: web
              env:
                - name: PASSWORD
                  valueFrom:
                    secretKeyRef:
                      name: cart
                      key: password
                - name: PODINFO_CACHE_SERVER
                  value: tcp://:$(PASSWORD)@cart:6379
              readinessProbe:
                httpGet:
                  path: /readyz
                  port: 9898
              livenessProbe:
                httpGet:
                  path: /healthz
                  port: 9898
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
          targetPort: 9898
  shop/config.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: web
    data:
      PODINFO_UI_MESSAGE: Corner Books
      PODINFO_UI_COLOR: teal
    ---
    # For practice only. Keep real passwords out of Git.
    apiVersion: v1
    kind: Secret
    metadata:
      name: cart
    stringData:
      password: practice-only
  shop/cart.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: cart
    spec:
      selector:
        matchLabels:
          app: cart
      template:
        metadata:
          labels:
            app: cart
        spec:
          containers:
            - name: redis
              image: redis:8
              args:
                - --requirepass
                - $(PASSWORD)
                - --appendonly
                - "yes"
              env:
                - name: PASSWORD
                  valueFrom:
                    secretKeyRef:
                      name: cart
                      key: password
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: cart
    spec:
      selector:
        app: cart
      ports:
        - port: 6379
  shop/ingress.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: shop
    spec:
      rules:
        - host: shop.example.com
          http:
            paths:
              - path: /
                pathType: Prefix
                backend:
                  service:
                    name: web
                    port:
                      number: 80
