id: wrong-port
title:
  en: Connection refused
  ko: 연결이 거부됨
minutes: 3
domains: [cka/troubleshooting, ckad/networking, ckne/services]
causes: hidden
background: chapter-services/ports
about:
  en: A request is refused although the Service has ready Pods.
  ko: Service에 준비된 Pod가 있는데도 요청이 거부됩니다.
start:
  steps:
    - run: kubectl create deployment web --image=traefik/whoami:v1.11 --replicas=2
    - run: kubectl expose deployment web --port=80 --target-port=8080
    - run: kubectl run client --image=nicolaka/netshoot -- sleep infinity
    - wait: 6s
tasks:
  - id: fix
    text:
      en: The Service `web` has endpoints, but `kubectl exec client -- curl -sS web` is refused. Make this request work.
      ko: Service `web`에 엔드포인트가 있는데도 `kubectl exec client -- curl -sS web`이 거부됩니다. 이 요청이 성공하게 하세요.
    exam: true
    view: application
    panel: terminal
    let:
      ip:
        get: pods
        labels:
          app: web
        jsonpath: '{.items[0].status.podIP}'
    hints:
      - en: 'Try calling a Pod directly: `kubectl exec client -- curl -sS ${{ ip }}:80`'
        ko: 'Pod에 직접 요청해 보세요: `kubectl exec client -- curl -sS ${{ ip }}:80`'
      - en: Which port does the Service forward to? `kubectl describe service web`
        ko: Service는 어느 포트로 전달하나요? `kubectl describe service web`
    check:
      - request: http://web.default.svc.cluster.local
        from: client
        contains: 'Hostname: web-'
        label:
          en: Through the Service, `client` reaches a Pod of the Deployment `web`
          ko: '`client`가 Service를 거쳐 Deployment `web`의 Pod에 접속됩니다'
        found:
          en: The response comes from a Pod outside the Deployment.
          ko: Deployment에 속하지 않은 Pod가 응답합니다.
    solution:
      - run: kubectl patch service web -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'
    after:
      en: The Service forwarded to `targetPort` 8080, but the process listened on port 80, so the Pod reset the connection. Declaring a `containerPort` would not help, because that does not open a port.
      ko: Service는 `targetPort` 8080으로 전달했지만 프로세스는 80에서 리슨하고 있어 Pod가 리셋으로 응답했습니다. `containerPort`를 선언해도 포트가 열리지는 않습니다.
    result:
      view: application
      stop: 99
      do:
        - run: kubectl exec client -- curl -sS web
