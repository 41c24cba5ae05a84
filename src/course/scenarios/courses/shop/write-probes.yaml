id: write-probes
title:
  en: Write probes, then update
  ko: 프로브 작성하고 업데이트하기
minutes: 5
domains: [ckad/observability, ckad/deployment, cka/workloads]
background: chapter-updates/readiness
about:
  en: Tell Kubernetes how to check your shop, and roll out a new version.
  ko: 쇼핑몰의 상태를 확인하는 방법을 쿠버네티스에 알려 주고, 새 버전을 배포합니다.
captions: state
project: shop
start:
  check:
    - ready: deployment/web
      label:
        en: The Deployment `web` is ready
        ko: Deployment `web`이 준비되었습니다
tasks:
  - id: probes
    text:
      en: On port 9898, podinfo reports at `/readyz` that it can take visitors, and at `/healthz` that it is alive. Give your container a `readinessProbe` and a `livenessProbe`.
      ko: podinfo는 9898번 포트의 `/readyz`로 요청을 받을 수 있는지, `/healthz`로 살아 있는지 알려 줍니다. 컨테이너에 `readinessProbe`와 `livenessProbe`를 추가하세요.
    example: |2
              - name: nginx
                image: nginx:1.27
                readinessProbe:
                  httpGet:
                    path: /index.html
                    port: 80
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
                readinessProbe:
                  httpGet:
                    path: /index.html
                    port: 80
                livenessProbe:
                  httpGet:
                    path: /index.html
                    port: 80
    view: application
    open: shop/web.yaml
    visit: deployment/web:9898
    hints:
      - en: Both probes have the same fields, and line up with `image`. A probe goes straight to the container, so it does not use the Service’s port.
        ko: 두 프로브는 필드 구성이 같고 `image`와 열을 맞춥니다. 프로브는 컨테이너에 직접 요청하므로 Service의 포트를 쓰지 않습니다.
    buttons:
      - label: { en: Is it ready?, ko: 준비 상태 묻기 }
        request: deployment/web:9898/readyz
      - label: { en: Is it alive?, ko: 동작 여부 묻기 }
        request: deployment/web:9898/healthz
      - label: { en: Which version?, ko: 버전 묻기 }
        request: deployment/web:9898/version
    check:
      - get: deployment/web
        cel: |-
          object.spec.template.spec.containers.filter(c, c.image.contains('podinfo')).map(c,
            (has(c.ports) && c.ports.exists(p, has(p.name) && p.containerPort == 9898 && p.name == string(c.readinessProbe.httpGet.port))
              ? '9898' : string(c.readinessProbe.httpGet.port)) + c.readinessProbe.httpGet.path)[0]
        matches: ^9898/?readyz$
        label:
          en: A readiness probe checks `/readyz`
          ko: readiness 프로브가 `/readyz` 경로를 확인합니다
        found:
          en: It checks `:${{ value }}`, not `:9898/readyz`.
          ko: '`:${{ value }}` 주소를 확인하고 있습니다. `:9898/readyz`여야 합니다.'
      - get: deployment/web
        cel: |-
          object.spec.template.spec.containers.filter(c, c.image.contains('podinfo')).map(c,
            (has(c.ports) && c.ports.exists(p, has(p.name) && p.containerPort == 9898 && p.name == string(c.livenessProbe.httpGet.port))
              ? '9898' : string(c.livenessProbe.httpGet.port)) + c.livenessProbe.httpGet.path)[0]
        matches: ^9898/?healthz$
        label:
          en: A liveness probe checks `/healthz`
          ko: liveness 프로브가 `/healthz` 경로를 확인합니다
        found:
          en: It checks `:${{ value }}`, not `:9898/healthz`.
          ko: '`:${{ value }}` 주소를 확인하고 있습니다. `:9898/healthz`여야 합니다.'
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
                  image: stefanprodan/podinfo:6.14.0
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
    solution:
      - run: kubectl apply -f shop/
    after:
      en: You changed the template, so every Pod was replaced. A new Pod now gets visitors only after `/readyz` answers.
      ko: 템플릿이 바뀌어 Pod가 모두 교체되었습니다. 이제 새 Pod는 `/readyz`가 응답한 뒤에야 요청을 받습니다.

  - id: version
    text:
      en: Version `6.14.1` of podinfo is out. Roll it out from your file, and watch the Pods.
      ko: podinfo `6.14.1` 버전이 나왔습니다. 파일을 고쳐 배포하고 Pod를 지켜보세요.
    open: shop/web.yaml
    visit: deployment/web:9898
    hints:
      - en: The version is the image’s tag, after the colon.
        ko: 이미지 이름에서 콜론 뒤에 오는 태그가 버전입니다.
    check:
      - ready: deployment/web
        jsonpath: '{.spec.template.spec.containers[*].image}'
        matches: podinfo:6\.14\.1\b
        label:
          en: Every Pod runs 6.14.1
          ko: 모든 Pod가 6.14.1 버전입니다
        found:
          en: The image is `${{ value }}`.
          ko: 이미지는 `${{ value }}`입니다.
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
    solution:
      - run: kubectl apply -f shop/
    after:
      en: The page shows the new version. Each old Pod was stopped only after a new one had passed your readiness probe. To go back, apply the old tag.
      ko: 페이지에 새 버전이 나옵니다. 새 Pod가 readiness 프로브를 통과할 때마다 이전 Pod가 하나씩 종료되었습니다. 되돌리려면 이전 태그로 고쳐 적용하면 됩니다.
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
              image: stefanprodan/podinfo:6.14.0
              env:
                - name: PODINFO_UI_MESSAGE
                  value: Corner Books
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
