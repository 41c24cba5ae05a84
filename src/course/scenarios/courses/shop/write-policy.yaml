id: write-policy
title:
  en: Write a policy for the cart
  ko: 장바구니의 NetworkPolicy 작성하기
minutes: 5
domains: [cka/networking, ckad/networking, ckne/policy]
background: chapter-security/network-policy
about:
  en: Let only your shop connect to its cart.
  ko: 쇼핑몰만 장바구니에 연결할 수 있게 합니다.
captions: state
project: shop
start:
  steps:
    - run: minikube addons enable ingress
    - run: minikube addons enable metrics-server
    - run: kubectl run stranger --image=busybox:1.36 -- sleep infinity
    - wait: 20s
  check:
    - ready: deployment/web
      label:
        en: The Deployment `web` is ready
        ko: Deployment `web`이 준비되었습니다
    - ready: deployment/cart
      label:
        en: The Deployment `cart` is ready
        ko: Deployment `cart`가 준비되었습니다
    - request: service/web:80
      label:
        en: The Service `web` answers on port 80
        ko: Service `web`이 80번 포트에서 응답합니다
    - run: kubectl exec deployment/web -- sh -c 'curl -s -m 1 -d book localhost:9898/cache/check; curl -s -m 1 localhost:9898/cache/check; true'
      matches: (?m)^book$
      label:
        en: '`web` can store an item in the cart'
        ko: '`web`이 장바구니에 상품을 담을 수 있습니다'
      found:
        en: It cannot connect or log in to `cart`. The password should have only A–Z, a–z, and 0–9.
        ko: '`cart`에 연결하거나 로그인하지 못합니다. 비밀번호에는 영문자와 숫자만 쓰세요.'
tasks:
  - id: policy
    text:
      en: Any Pod, such as `stranger`, can connect to the cart and guess its password. Write a NetworkPolicy, with any name, that lets only the Pods of `web` in, on port 6379. Its first `podSelector` chooses the Pods to protect, and the one under `from` those that may connect. Their labels are in your files.
      ko: 지금은 `stranger`를 비롯한 어떤 Pod든 장바구니에 연결해 비밀번호를 추측해 볼 수 있습니다. 6379번 포트에 `web`의 Pod만 허용하는 NetworkPolicy를 작성하세요. 이름은 자유입니다. 첫 `podSelector`는 보호할 Pod를, `from` 아래의 것은 연결을 허용할 Pod를 고릅니다. 레이블은 내 파일에서 확인하세요.
    fullExample: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: archive
      spec:
        podSelector:
          matchLabels:
            app: archive
        ingress:
          - from:
              - podSelector:
                  matchLabels:
                    app: news
            ports:
              - port: 5432
    files:
      shop/policy.yaml: ''
    view: application
    open: shop/policy.yaml
    visit: service/web:80
    hints:
      - en: In the example, only `news` may connect to `archive`. Your cart takes the place of `archive`. `kubectl get pods --show-labels` shows the labels.
        ko: 예시에서는 `news`만 `archive`에 연결할 수 있습니다. `archive` 자리에 장바구니가 들어갑니다. 레이블은 `kubectl get pods --show-labels` 명령으로도 볼 수 있습니다.
      - en: '`ports` lines up with `from`. With a `-` of its own, it would be a second rule that lets everyone in.'
        ko: '`ports`는 `from`과 열을 맞춥니다. 앞에 `-`를 붙이면 누구나 허용하는 별개의 규칙이 됩니다.'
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
      - run: |-
          try() { kubectl exec stranger -- sh -c "sleep $1; nc -z -w 1 cart 6379 && echo open || echo closed"; }
          # Without its label, it stands for any other Pod.
          try 0 && kubectl label pod stranger run- >/dev/null && try 1
        matches: ^closed\s+closed$
        label:
          en: Other Pods cannot connect to the cart
          ko: 다른 Pod는 장바구니에 연결할 수 없습니다
        found:
          en: No policy selects the cart’s Pod, or a rule lets other Pods in.
          ko: 장바구니의 Pod를 선택하는 정책이 없거나, 다른 Pod까지 허용하는 규칙이 있습니다.
      - run: kubectl exec deployment/web -- sh -c 'curl -s -m 1 -d book localhost:9898/cache/check; curl -s -m 1 localhost:9898/cache/check; true'
        matches: (?m)^book$
        label:
          en: '`web` can store an item in the cart'
          ko: '`web`이 장바구니에 상품을 담을 수 있습니다'
        found:
          en: It cannot connect. Check the labels under `from`. Redis’s port is 6379.
          ko: 연결하지 못합니다. `from` 아래의 레이블을 확인하세요. Redis의 포트는 6379번입니다.
      - run: kubectl exec stranger -- sh -c 'wget -qO- -T 1 web; true'
        contains: hostname
        label:
          en: '`stranger` can still visit the shop'
          ko: '`stranger`도 쇼핑몰에는 접속됩니다'
        found:
          en: It gets no answer. The first `podSelector` must select only the cart’s Pod.
          ko: 응답이 없습니다. 첫 `podSelector`로는 장바구니의 Pod만 선택하세요.
      - inFiles: [deployments, networkpolicies]
    writes:
      shop/policy.yaml: |
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata:
          name: cart
        spec:
          podSelector:
            matchLabels:
              app: cart
          ingress:
            - from:
                - podSelector:
                    matchLabels:
                      app: web
              ports:
                - port: 6379
    solution:
      - run: kubectl apply -f shop/
    result:
      show: matrix
      subject: default
      cell: { from: Pod/default/stranger, to: Deployment/default/cart }
    after:
      en: The cart now refuses `stranger`, and your shop is complete. Press **Download my files** to take it with you. On a real cluster, test the policy again, because some network plugins silently ignore policies.
      ko: 이제 `stranger`는 장바구니에 연결할 수 없습니다. 쇼핑몰을 완성했습니다. **내 파일 내려받기**를 눌러 가져가세요. 아무 경고 없이 정책을 무시하는 네트워크 플러그인도 있으니, 실제 클러스터에서는 차단되는지 다시 확인하세요.
files:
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
      strategy:
        type: Recreate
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
              volumeMounts:
                - name: data
                  mountPath: /data
          volumes:
            - name: data
              persistentVolumeClaim:
                claimName: cart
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
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: cart
    spec:
      accessModes:
        - ReadWriteOnce
      resources:
        requests:
          storage: 1Gi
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
