id: write-ingress
title:
  en: Write an Ingress
  ko: Ingress 작성하기
minutes: 5
domains: [cka/networking, ckad/networking]
background: chapter-ingress/dry-run
about:
  en: Open your shop to visitors, under its own host name.
  ko: 쇼핑몰에 호스트 이름을 붙여 외부에 공개합니다.
captions: state
project: shop
start:
  steps:
    - run: minikube addons enable ingress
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
  - id: ingress
    text:
      en: Write an Ingress that sends every path of `shop.example.com` to port 80 of the Service `web`. Give it any name, such as `shop`, and leave out `ingressClassName`.
      ko: '`shop.example.com`의 모든 경로를 Service `web`의 80번 포트로 보내는 Ingress를 작성하세요. 이름은 `shop`처럼 자유롭게 정하고, `ingressClassName`은 생략합니다.'
    fullExample: |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata:
        name: news
      spec:
        rules:
          - host: news.example.com
            http:
              paths:
                - path: /
                  pathType: Prefix
                  backend:
                    service:
                      name: news
                      port:
                        number: 8080
    files:
      shop/ingress.yaml: ''
    let:
      ip:
        get: service/ingress-nginx-controller
        namespace: ingress-nginx
        jsonpath: '{.spec.externalIPs[0]}'
    view: application
    open: shop/ingress.yaml
    visit: http://shop.example.com/
    hints:
      - en: '`path: /` with `pathType: Prefix` matches every path. The backend’s port is the Service’s, not the container’s.'
        ko: '`path: /`와 `pathType: Prefix`를 함께 쓰면 모든 경로와 일치합니다. 백엔드의 포트에는 컨테이너가 아닌 Service의 포트를 적습니다.'
      - en: 'kubectl can write the file for you. Replace the four words in capitals, and then apply the file: `kubectl create ingress NAME --rule="HOST/*=SERVICE:PORT" --dry-run=client -o yaml > shop/ingress.yaml`'
        ko: 'kubectl로 파일을 만들 수도 있습니다. 대문자로 된 네 단어를 바꿔 실행한 뒤 파일을 적용하세요: `kubectl create ingress NAME --rule="HOST/*=SERVICE:PORT" --dry-run=client -o yaml > shop/ingress.yaml`'
    warnings:
      - when:
          get: ingresses
          jsonpath: '{.items[*].spec.rules[*].http.paths[*].pathType}'
          equals: Exact
        text:
          en: '`pathType: Exact` matches only one path. Use `Prefix`.'
          ko: '`pathType: Exact`는 경로 하나와만 일치합니다. `Prefix`를 쓰세요.'
    buttons:
      - label: { en: Look in the cart, ko: 장바구니 보기 }
        request: http://shop.example.com/cache/cart
        responses:
          404: { en: The cart is empty., ko: 장바구니가 비어 있습니다. }
      - label: { en: Put a book in, ko: 책 담기 }
        request: http://shop.example.com/cache/cart
        method: POST
        body: { en: book, ko: 책 }
        responses:
          202: { en: Done. Now look in the cart., ko: 담았습니다. 장바구니를 확인해 보세요. }
      - label: { en: Empty the cart, ko: 장바구니 비우기 }
        request: http://shop.example.com/cache/cart
        method: DELETE
        responses:
          202: { en: The cart was emptied., ko: 장바구니를 비웠습니다. }
    check:
      - get: ingresses
        jsonpath: '{.items[*].spec.rules[*].host}'
        matches: (^| )shop\.example\.com( |$)
        label:
          en: A rule names `shop.example.com`
          ko: '`shop.example.com` 규칙이 있습니다'
      - get: ingresses
        cel: |-
          ok && items.exists(i, has(i.spec.rules) && i.spec.rules.exists(r, has(r.http) && r.http.paths.exists(p,
            has(p.backend.service) && p.backend.service.name == 'web'))) &&
          items.all(i, !has(i.spec.rules) || i.spec.rules.all(r, !has(r.http) || r.http.paths.all(p,
            !has(p.backend.service) || p.backend.service.name != 'web' ||
            has(p.backend.service.port.name) || p.backend.service.port.number == 80)))
        label:
          en: The backend is port 80 of `web`
          ko: 백엔드가 `web`의 80번 포트입니다
        found:
          en: It names another Service or port. The `targetPort` works here, but not with other controllers.
          ko: 다른 Service나 포트를 적었습니다. `targetPort`는 여기서는 통하지만 다른 컨트롤러에서는 통하지 않습니다.
      - request: http://${{ ip }}/api/info
        host: shop.example.com
        label:
          en: Other paths, such as `/api/info`, work
          ko: '`/api/info` 같은 경로도 연결됩니다'
      - get: ingresses
        cel: |-
          ok && !items.exists(i, has(i.metadata.annotations) &&
            i.metadata.annotations.exists(key, i.metadata.annotations[key].contains('"ingressClassName"')))
        label:
          en: The Ingress names no class
          ko: Ingress의 클래스는 생략합니다
        found:
          en: '`ingressClassName` ties your file to one controller. Remove it, delete the Ingress, and apply again.'
          ko: '`ingressClassName`을 적으면 다른 컨트롤러에서는 쓸 수 없습니다. 이 줄을 지우고 Ingress를 삭제한 뒤 다시 적용하세요.'
      - inFiles: [services, ingresses]
    writes:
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
    solution:
      - run: kubectl apply -f shop/
    after:
      en: 'Visitors now reach your shop from outside. An Ingress without a class gets the cluster’s default, which is `nginx` here. A file that says `ingressClassName: nginx` would not work on a cluster with another controller.'
      ko: '이제 외부에서 쇼핑몰에 접속할 수 있습니다. 클래스를 생략한 Ingress는 클러스터의 기본 클래스를 쓰며, 여기서는 `nginx`입니다. 파일에 `ingressClassName: nginx`라고 적으면 다른 컨트롤러를 쓰는 클러스터에서는 동작하지 않습니다.'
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
