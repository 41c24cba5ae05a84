id: write-config
title:
  en: Write a ConfigMap and a Secret
  ko: ConfigMap과 Secret 작성하기
minutes: 10
domains: [ckad/configuration, cka/workloads]
background: chapter-config/configmap
about:
  en: Move your shop’s settings out of its Deployment, and add a cart with a password.
  ko: 쇼핑몰의 설정을 Deployment에서 분리하고, 비밀번호로 보호되는 장바구니를 추가합니다.
captions: state
project: shop
start:
  check:
    - ready: deployment/web
      label:
        en: The Deployment `web` is ready
        ko: Deployment `web`이 준비되었습니다
tasks:
  - id: settings
    text:
      en: Write a ConfigMap `web`, whose `apiVersion` is `v1`. In its `data`, set `PODINFO_UI_MESSAGE` to your shop’s name, and `PODINFO_UI_COLOR` to a color such as `teal`. In your Deployment, replace `env` with `envFrom`.
      ko: ConfigMap `web`을 작성하세요. `apiVersion`은 `v1`입니다. `data`의 `PODINFO_UI_MESSAGE`에는 쇼핑몰 이름을, `PODINFO_UI_COLOR`에는 `teal` 같은 색을 적습니다. Deployment의 `env`는 `envFrom`으로 바꾸세요.
    example: |2
              - name: nginx
                envFrom:
                  - configMapRef:
                      name: news
    fullExample: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: news
      data:
        TITLE: Morning News
        EDITION: daily
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: news
      spec:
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
                envFrom:
                  - configMapRef:
                      name: news
    files:
      shop/config.yaml: ''
    view: application
    open: shop/config.yaml
    visit: deployment/web:9898
    hints:
      - en: 'A ConfigMap has no `spec`. `data` lines up with `metadata`, and has one `KEY: VALUE` line for each setting.'
        ko: 'ConfigMap에는 `spec`이 없습니다. `data`를 `metadata`와 같은 열에 쓰고, 그 아래에 설정을 `KEY: VALUE` 형식으로 한 줄씩 적습니다.'
      - en: '`#` starts a comment, so a color such as `"#08735a"` needs quotes.'
        ko: '`#` 뒤는 주석이 되므로 `"#08735a"` 같은 색은 따옴표로 감싸야 합니다.'
    check:
      - ready: deployment/web
        cel: |-
          object.spec.template.spec.containers.filter(c, c.image.contains('podinfo')).exists(c,
            (has(c.envFrom) && c.envFrom.exists(e, has(e.configMapRef)) ||
              has(c.env) && c.env.exists(e, has(e.valueFrom) && has(e.valueFrom.configMapKeyRef))) &&
            !(has(c.env) && c.env.exists(e, e.name.startsWith('PODINFO_UI_') && has(e.value) && !e.value.contains('$('))))
        label:
          en: '`web` gets its settings from the ConfigMap'
          ko: '`web`이 설정을 ConfigMap에서 읽습니다'
        found:
          en: '`envFrom` is missing, or a value in `env` overrides it.'
          ko: '`envFrom`이 없거나, `env`에 남은 값이 우선 적용됩니다.'
      - request: deployment/web:9898
        cel: |-
          output.contains('greetings from podinfo') ? 'PODINFO_UI_MESSAGE' :
            output.contains('#34577c') ? 'PODINFO_UI_COLOR' : ok ? 'both' : 'no page'
        equals: both
        label:
          en: The page has your name and color
          ko: 페이지에 이름과 색이 반영됩니다
        found:
          en: The page lacks `${{ value }}`. Check the key, and quote a color that starts with `#`. Pods read a changed ConfigMap after `kubectl rollout restart deployment web`.
          ko: 페이지에 `${{ value }}` 값이 없습니다. 키를 확인하고, `#` 문자로 시작하는 색은 따옴표로 감싸세요. ConfigMap만 고쳤다면 `kubectl rollout restart deployment web` 명령도 실행하세요.
      - inFiles: [deployment/web, configmaps]
    writes:
      shop/config.yaml: |
        apiVersion: v1
        kind: ConfigMap
        metadata:
          name: web
        data:
          PODINFO_UI_MESSAGE: Corner Books
          PODINFO_UI_COLOR: teal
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
    solution:
      - run: kubectl apply -f shop/
    after:
      en: Each key became an environment variable. To try another color, apply it, and then replace the Pods with `kubectl rollout restart deployment web`.
      ko: 키가 각각 환경 변수가 되었습니다. 색을 바꾸려면 고쳐서 적용한 뒤 `kubectl rollout restart deployment web` 명령으로 Pod를 교체하세요.

  - id: password
    text:
      en: The file that just opened runs Redis as your shop’s cart. It cannot start without a Secret `cart` that has the key `password`. Write one below your ConfigMap and a `---` line, in the same form but with `stringData` in place of `data`. Make up a password from A–Z, a–z, and 0–9.
      ko: 방금 열린 파일은 장바구니로 쓸 Redis를 실행합니다. Redis가 시작되려면 `password` 키가 있는 Secret `cart`가 필요합니다. ConfigMap 아래에 `---` 줄을 넣고 같은 형식으로 작성하되 `data` 대신 `stringData`를 쓰세요. 비밀번호는 한글이나 기호 없이 영문자와 숫자로 새로 만드세요.
    fullExample: |
      ---
      apiVersion: v1
      kind: Secret
      metadata:
        name: archive
      stringData:
        token: example123
    files:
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
    open: shop/cart.yaml
    hints:
      - en: 'Add `---` below your ConfigMap, and then `apiVersion: v1`, `kind: Secret`, `metadata`, and `stringData`. A password with only digits needs quotes.'
        ko: 'ConfigMap 아래에 `---` 줄을 넣고 `apiVersion: v1`, `kind: Secret`, `metadata`, `stringData`를 차례로 적으세요. 숫자로만 된 비밀번호는 따옴표로 감쌉니다.'
    check:
      - get: secret/cart
        jsonpath: '{.data.password}'
        label:
          en: The Secret `cart` has a `password`
          ko: Secret `cart`에 `password` 키가 있습니다
      - ready: deployment/cart
        label:
          en: The Deployment `cart` is ready
          ko: Deployment `cart`가 준비되었습니다
      - inFiles: [deployment/cart, service/cart, secret/cart]
    writes:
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
    solution:
      - run: kubectl apply -f shop/
    after:
      en: '`secretKeyRef` puts the password in the variable `PASSWORD`, and `$(PASSWORD)` passes it on in Redis’s arguments, `args`. Keep files with real passwords out of Git.'
      ko: '`secretKeyRef`가 비밀번호를 환경 변수 `PASSWORD`에 넣고, `$(PASSWORD)`가 그 값을 Redis의 실행 인자인 `args`에 채웁니다. 실제 비밀번호가 든 파일은 Git에 올리지 마세요.'

  - id: cart
    text:
      en: Connect `web` to the cart. Give it the variable `PASSWORD` from the Secret, as Redis’s file does. Below that, set `PODINFO_CACHE_SERVER` to `tcp://:$(PASSWORD)@cart:6379`. Kubernetes fills in `$(PASSWORD)`.
      ko: '`web`을 장바구니에 연결하세요. Redis의 파일처럼 Secret에서 환경 변수 `PASSWORD`를 가져오고, 그 아래에 값이 `tcp://:$(PASSWORD)@cart:6379`인 `PODINFO_CACHE_SERVER`를 추가합니다. `$(PASSWORD)`는 쿠버네티스가 채워 줍니다.'
    fullExample: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: news
      spec:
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
                env:
                  - name: TOKEN
                    valueFrom:
                      secretKeyRef:
                        name: archive
                        key: token
                  - name: ARCHIVE_LOGIN
                    value: reader:$(TOKEN)
      ---
      apiVersion: v1
      kind: Secret
      metadata:
        name: archive
      stringData:
        token: example123
    open: shop/web.yaml
    visit: deployment/web:9898
    hints:
      - en: Keep `envFrom`, and add `env` with two items. `PASSWORD` must come first, because a value can use only the variables above it.
        ko: '`envFrom`은 그대로 두고 항목이 2개인 `env`를 추가하세요. 값에는 앞에서 정의한 변수만 쓸 수 있으므로 `PASSWORD`가 먼저 와야 합니다.'
      - en: Spaces, letters outside A–Z, and many symbols in a password break the URL. After you change the Secret, run `kubectl rollout restart deployment cart web`.
        ko: 비밀번호에 한글이나 공백, `#`, `%`, `^` 같은 기호가 있으면 URL이 깨집니다. Secret을 고친 뒤에는 `kubectl rollout restart deployment cart web` 명령을 실행하세요.
    buttons:
      - label: { en: Look in the cart, ko: 장바구니 보기 }
        request: deployment/web:9898/cache/cart
        responses:
          404: { en: The cart is empty., ko: 장바구니가 비어 있습니다. }
      - label: { en: Put a book in, ko: 책 담기 }
        request: deployment/web:9898/cache/cart
        method: POST
        body: { en: book, ko: 책 }
        responses:
          202: { en: Done. Now look in the cart., ko: 담았습니다. 장바구니를 확인해 보세요. }
      - label: { en: Empty the cart, ko: 장바구니 비우기 }
        request: deployment/web:9898/cache/cart
        method: DELETE
        responses:
          202: { en: The cart was emptied., ko: 장바구니를 비웠습니다. }
    check:
      - ready: deployment/web
        cel: |-
          object.spec.template.spec.containers.filter(c, c.image.contains('podinfo')).exists(c,
            (has(c.envFrom) && c.envFrom.exists(e, has(e.secretRef)) ||
              has(c.env) && c.env.exists(e, has(e.valueFrom) && has(e.valueFrom.secretKeyRef))) &&
            !(has(c.env) && c.env.exists(e, has(e.value) && e.value.matches('//[^:]*:[^$]+@'))))
        label:
          en: '`web` gets the password from the Secret'
          ko: '`web`이 비밀번호를 Secret에서 읽습니다'
        found:
          en: '`secretKeyRef` is missing, or the URL has the password in plain text.'
          ko: '`secretKeyRef`가 없거나 URL에 비밀번호가 그대로 적혀 있습니다.'
      - run: kubectl exec deployment/web -- sh -c 'curl -s -m 1 -d book localhost:9898/cache/check; curl -s -m 1 localhost:9898/cache/check; true'
        matches: (?m)^book$
        label:
          en: '`web` can store an item in the cart'
          ko: '`web`이 장바구니에 상품을 담을 수 있습니다'
        found:
          en: It cannot connect or log in. Check the URL, that `PASSWORD` is above it, and that the password has only A–Z, a–z, and 0–9.
          ko: 연결하거나 로그인하지 못합니다. URL이 맞는지, `PASSWORD`가 그보다 위에 있는지, 비밀번호에 영문자와 숫자만 있는지 확인하세요.
      - inFiles: [deployments, configmaps, secrets]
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
      en: Your shop now has two parts. `web` finds Redis through the Service `cart`, and both read the password from one Secret. In the Browser, press **Put a book in**, and then **Look in the cart**.
      ko: 이제 쇼핑몰은 두 부분으로 이루어집니다. `web`은 Service `cart`로 Redis를 찾고, 둘 다 같은 Secret에서 비밀번호를 읽습니다. 브라우저에서 **책 담기**를 누른 뒤 **장바구니 보기**를 눌러 보세요.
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
              env:
                - name: PODINFO_UI_MESSAGE
                  value: Corner Books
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
