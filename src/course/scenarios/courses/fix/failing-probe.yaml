id: failing-probe
title:
  en: Running, but not ready
  ko: Running인데 준비되지 않음
minutes: 3
domains: [cka/troubleshooting, ckad/observability]
causes: hidden
background: chapter-updates/not-ready
about:
  en: The Pods are Running, but they never become ready and receive no traffic.
  ko: Pod가 Running인데도 준비 상태가 되지 않아 트래픽을 받지 못합니다.
start:
  steps:
    - apply: web
    - run: kubectl expose deployment web --port=80
    - run: kubectl run client --image=nicolaka/netshoot -- sleep infinity
    - wait: 8s
tasks:
  - id: fix
    text:
      en: The `web` Pods are Running, but their Service does not respond to `client`. Get the Pods ready without removing the readiness probe. The manifest is in the editor.
      ko: '`web`의 Pod는 Running인데 Service가 `client`에 응답하지 않습니다. readiness 프로브는 남겨 둔 채 Pod가 준비되게 하세요. 매니페스트는 편집기에 있습니다.'
    exam: true
    view: application
    panel: terminal
    open: web
    show: time
    subject: Deployment/default/web
    hints:
      - en: Which HTTP status code does the probe get? `kubectl describe pods -l app=web --show-events`
        ko: 프로브가 어떤 상태 코드를 받나요? `kubectl describe pods -l app=web --show-events`
      - en: This nginx serves `/`, but not the probe's path. Change the path in the editor and apply the file.
        ko: 이 nginx에는 `/`만 있고 프로브의 경로는 없습니다. 편집기에서 고치고 적용하세요.
    check:
      - ready: deployment/web
        label:
          en: The `web` Pods are ready
          ko: '`web`의 Pod가 준비되었습니다'
      - request: http://web
        from: client
        label:
          en: The Service responds to `client`
          ko: Service가 `client`에 응답합니다
      - get: deployment/web
        cel: object.spec.template.spec.containers.exists(c, has(c.readinessProbe) && (!has(c.readinessProbe.exec) || c.readinessProbe.exec.command.exists(w, w.matches('curl|wget'))))
        label:
          en: A readiness probe tests the web server
          ko: readiness 프로브가 웹 서버를 검사합니다
        found:
          en: There is no probe that sends a request, so a broken Pod would get traffic too.
          ko: 요청을 보내는 프로브가 없어서 고장 난 Pod에도 트래픽이 갑니다.
    solution:
      - run: kubectl patch deployment web --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/readinessProbe/httpGet/path","value":"/"}]'
    after:
      en: The probe requested `/ready` and got a 404 response. A failing readiness probe does not restart the container. It marks the endpoint as not ready, and kube-proxy stops sending traffic to it.
      ko: 프로브가 `/ready`를 요청해 404를 받았습니다. readiness 프로브는 실패해도 컨테이너를 재시작하지 않습니다. 엔드포인트가 준비되지 않은 것으로 표시되어 트래픽에서 빠질 뿐입니다.
    result:
      view: application
      focus: [Service/default/web]
files:
  web: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 2
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
            - name: nginx
              image: nginx:1.27
              readinessProbe:
                httpGet:
                  path: /ready
                  port: 80
                periodSeconds: 3
