id: write-claim
title:
  en: Write a claim for the cart
  ko: 장바구니의 PVC 작성하기
minutes: 10
domains: [cka/storage, ckad/design]
background: chapter-storage/pending
about:
  en: Keep your customers’ carts when Redis’s Pod is replaced.
  ko: Redis의 Pod가 교체되어도 장바구니가 남게 합니다.
captions: state
project: shop
start:
  steps:
    - run: minikube addons enable ingress
    - run: minikube addons enable metrics-server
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
  - id: shop
    text:
      en: Be your own customer. In the Browser, press **Put a book in**.
      ko: 손님이 되어 봅시다. 브라우저에서 **책 담기**를 누르세요.
    view: application
    panel: browser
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
      - request: deployment/web:9898/cache/cart
        found:
          en: The cart is empty.
          ko: 장바구니가 비어 있습니다.
        label:
          en: The cart holds an item
          ko: 장바구니에 상품이 있습니다
    solution:
      - run: kubectl exec deploy/web -- curl -s -d book web/cache/cart
    after:
      en: '`web` passed the book to Redis, which wrote it to the folder `/data` in its container.'
      ko: '`web`이 책을 Redis에 전달했고, Redis는 이를 컨테이너 안의 `/data` 폴더에 기록했습니다.'

  - id: lose
    text:
      en: 'Every Pod is replaced sooner or later. Delete the cart’s Pod, and see what becomes of your book: `kubectl delete pod ${{ pod }}`'
      ko: 'Pod는 언젠가 교체됩니다. 장바구니의 Pod를 삭제하면 책이 어떻게 되는지 확인하세요: `kubectl delete pod ${{ pod }}`'
    let:
      pod:
        get: pods
        cel: items.filter(p, p.metadata.name.startsWith('cart-') && !has(p.metadata.deletionTimestamp))[0].metadata.name
    panel: terminal
    visit: service/web:80
    check:
      - get: pod/${{ pod }}
        fails: true
        label:
          en: The cart’s Pod is gone
          ko: 장바구니의 Pod가 삭제되었습니다
      - ready: deployment/cart
        jsonpath: '{.status.readyReplicas}'
        atLeast: 1
        spoiler: true
        label:
          en: A new Pod has taken its place
          ko: 새 Pod가 그 자리를 대신합니다
    solution:
      - run: kubectl delete pod ${{ pod }} --ignore-not-found --wait=false
    after:
      en: The book is gone. `/data` was deleted with the old container, and the new one started from the image.
      ko: 책이 사라졌습니다. `/data`는 이전 컨테이너와 함께 삭제되었고, 새 컨테이너는 이미지에서 다시 시작했기 때문입니다.

  - id: claim
    text:
      en: The cart is lost with its Pod. Keep Redis’s folder `/data` on a PersistentVolumeClaim `cart` of `1Gi`, with `ReadWriteOnce` and no class. The Deployment uses it through `volumes` and `volumeMounts`. An update must not run two Pods on these files, so also set its `strategy` to `Recreate`.
      ko: 지금은 Pod가 사라지면 장바구니도 사라집니다. Redis의 `/data` 폴더를 `1Gi` 크기의 PersistentVolumeClaim `cart`에 저장하세요. 접근 모드는 `ReadWriteOnce`이고 클래스는 생략합니다. Deployment에는 `volumes`와 `volumeMounts`로 연결합니다. 업데이트 중에 Pod 2개가 같은 파일을 쓰면 안 되므로 배포 전략인 `strategy`도 `Recreate`로 설정하세요.
    fullExample: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: news
      spec:
        strategy:
          type: Recreate
        selector:
          matchLabels:
            app: news
        template:
          metadata:
            labels:
              app: news
          spec:
            containers:
              - name: nginx
                image: nginx:1.27
                volumeMounts:
                  - name: photos
                    mountPath: /photos
            volumes:
              - name: photos
                persistentVolumeClaim:
                  claimName: news
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: news
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 5Gi
    view: application
    open: shop/cart.yaml
    hints:
      - en: 'The claim is a new object after `---`, with `apiVersion: v1`. Its `spec` needs `accessModes` with the item `ReadWriteOnce`, and `resources.requests.storage`, where each dot is one level of indentation. See `kubectl explain pvc.spec`.'
        ko: 'PVC는 `---` 뒤에 `apiVersion: v1`로 새로 작성합니다. `spec`에는 `ReadWriteOnce` 항목이 든 `accessModes`와 `resources.requests.storage`가 필요합니다. 점은 한 단계 들여 쓴다는 뜻입니다. `kubectl explain pvc.spec` 명령을 참고하세요.'
      - en: '`volumes` lines up with `containers`. Its item has a `name` and `persistentVolumeClaim.claimName`. The container’s `volumeMounts` repeats that `name`, with a `mountPath`.'
        ko: '`volumes`는 `containers`와 열을 맞추고, 항목에 `name`과 `persistentVolumeClaim.claimName`을 적습니다. 컨테이너의 `volumeMounts`에는 같은 `name`과 `mountPath`를 적습니다.'
    warnings:
      - when: { get: pvc/cart, jsonpath: '{.metadata.deletionTimestamp}' }
        text:
          en: A claim is not deleted while a Pod uses it. Run `kubectl delete deployment cart`, and apply again.
          ko: Pod가 사용 중인 PVC는 삭제가 끝나지 않습니다. `kubectl delete deployment cart` 명령을 실행한 뒤 다시 적용하세요.
    check:
      - get: pvc/cart
        jsonpath: '{.spec.resources.requests.storage}'
        atLeast: 1G
        label:
          en: The claim `cart` asks for `1Gi`
          ko: PVC `cart`가 `1Gi`를 요청합니다
      - get: pvc/cart
        cel: ok && object.spec.accessModes.all(mode, mode.startsWith('ReadWriteOnce'))
        label:
          en: Its access mode is `ReadWriteOnce`
          ko: 접근 모드가 `ReadWriteOnce`입니다
        found:
          en: Most default classes offer no other mode. Fix the file, run `kubectl delete deploy,pvc cart`, and apply again.
          ko: 기본 클래스는 대개 이 모드만 지원합니다. 파일을 고치고 `kubectl delete deploy,pvc cart` 명령을 실행한 뒤 다시 적용하세요.
      - get: deployment/cart
        cel: |-
          [object.spec.template.spec].exists(pod, has(pod.volumes) && pod.volumes.exists(v,
            has(v.persistentVolumeClaim) && v.persistentVolumeClaim.claimName == 'cart' &&
            pod.containers.exists(c, has(c.volumeMounts) && c.volumeMounts.exists(m,
              m.name == v.name && m.mountPath.matches('^/data/?$') && !(has(m.readOnly) && m.readOnly)))))
        label:
          en: '`cart` mounts the claim at `/data`'
          ko: '`cart`가 PVC를 `/data`에 마운트합니다'
        found:
          en: '`claimName` must be `cart`, and `volumeMounts` must have that volume’s name and `/data`, without `readOnly`.'
          ko: '`claimName`이 `cart`인지, `volumeMounts`에 그 볼륨의 이름과 `/data`를 `readOnly` 없이 적었는지 확인하세요.'
      - ready: deployment/cart
        jsonpath: '{.spec.strategy.type}'
        equals: Recreate
        label:
          en: It runs with the strategy `Recreate`
          ko: '`Recreate` 전략으로 실행됩니다'
      - inFiles: [deployment/cart, pvc/cart]
    for: 3s
    writes:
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
    solution:
      - run: kubectl apply -f shop/
    result: { show: storage, subject: PersistentVolumeClaim/default/cart }
    after:
      en: The claim is bound to a volume. With `Recreate`, the old Pod stops before the new one starts, so the cart is briefly unavailable during each update.
      ko: PVC가 볼륨에 연결되었습니다. `Recreate`는 이전 Pod를 종료한 뒤에 새 Pod를 시작하므로, 업데이트할 때마다 장바구니를 잠시 쓸 수 없습니다.

  - id: fill
    text:
      en: Now try it again. First, press **Put a book in** in the Browser.
      ko: 같은 실험을 다시 해 봅시다. 먼저 브라우저에서 **책 담기**를 누르세요.
    panel: browser
    visit: service/web:80
    check:
      - request: deployment/web:9898/cache/cart
        found:
          en: The cart is empty.
          ko: 장바구니가 비어 있습니다.
        label:
          en: The cart holds an item
          ko: 장바구니에 상품이 있습니다
    solution:
      - run: kubectl exec deploy/web -- curl -s -d book web/cache/cart
    after:
      en: '`web` stored it in Redis, which writes each change to `/data`. That folder is now on your claim.'
      ko: '`web`이 상품을 Redis에 저장했습니다. Redis는 데이터가 바뀔 때마다 `/data`에 기록하는데, 이제 이 폴더는 PVC에 있습니다.'

  - id: replace
    text:
      en: 'Is the book still there after the Pod is replaced? Deleting it by hand could start the new Pod while the old one still uses the files. So use this command, which with `Recreate` deletes the old Pod first: `kubectl rollout restart deployment cart`'
      ko: '이번에는 Pod가 교체되어도 책이 남아 있을까요? Pod를 직접 삭제하면 이전 Pod가 파일을 쓰는 동안 새 Pod가 시작될 수 있습니다. 그래서 `Recreate` 전략에 따라 이전 Pod부터 삭제하는 명령을 씁니다: `kubectl rollout restart deployment cart`'
    panel: terminal
    visit: service/web:80
    check:
      - get: pods
        cel: items.filter(p, p.metadata.name.startsWith('cart-'))[0].metadata.name
        same: false
        label:
          en: '`cart` has a new Pod'
          ko: '`cart`의 Pod가 교체되었습니다'
      - ready: deployment/cart
        label:
          en: The Deployment `cart` is ready
          ko: Deployment `cart`가 준비되었습니다
      - request: deployment/web:9898/cache/cart
        found:
          en: The cart is empty.
          ko: 장바구니가 비어 있습니다.
        spoiler: true
        label:
          en: The item is still in the cart
          ko: 장바구니에 상품이 남아 있습니다
      - get: pvc/cart
        same: true
        label:
          en: The claim is the same as before
          ko: PVC는 그대로입니다
        found:
          en: Its data was deleted with it. Reset this task.
          ko: PVC와 함께 데이터도 삭제되었습니다. 과제를 초기화하세요.
      - inFiles: [deployment/cart, pvc/cart]
    solution:
      - run: kubectl rollout restart deployment cart
    after:
      en: This time the book is still there, because the new Pod loaded the cart from your claim. A claim at `/var/lib/mysql` would do the same for the blog’s database.
      ko: 이번에는 책이 남아 있습니다. 새 Pod가 PVC에서 장바구니를 읽어 왔기 때문입니다. 블로그의 데이터베이스도 `/var/lib/mysql`에 PVC를 마운트하면 글이 보존됩니다.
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
