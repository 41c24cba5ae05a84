id: wrong-selector
title:
  en: Healthy Pods, but no response
  ko: Pod는 정상인데 응답이 없음
minutes: 3
domains: [cka/troubleshooting, ckad/networking, ckne/services]
causes: hidden
background: chapter-services/no-endpoints
about:
  en: The Pods are ready, but requests to their Service fail.
  ko: Pod는 준비되었는데 Service로 보낸 요청이 실패합니다.
start:
  steps:
    - run: kubectl create deployment web --image=traefik/whoami:v1.11 --replicas=2
    - run: kubectl expose deployment web --port=80 --selector=app=website
    - run: kubectl run client --image=nicolaka/netshoot -- sleep infinity
    - wait: 6s
tasks:
  - id: fix
    text:
      en: The `web` Pods are ready, but `kubectl exec client -- curl -sS web` fails. Make this request work.
      ko: '`web`의 Pod는 모두 준비되었는데 `kubectl exec client -- curl -sS web`이 실패합니다. 이 요청이 성공하게 하세요.'
    exam: true
    view: application
    panel: terminal
    hints:
      - en: Does the Service have endpoints? `kubectl describe service web`
        ko: Service에 엔드포인트가 있나요? `kubectl describe service web`
      - en: Compare its selector with `kubectl get pods --show-labels`.
        ko: 셀렉터를 `kubectl get pods --show-labels`의 결과와 비교하세요.
      - en: 'Give the Service the label that the Pods have: `kubectl set selector service web KEY=VALUE`'
        ko: 'Pod에 붙은 레이블로 셀렉터를 바꾸세요: `kubectl set selector service web KEY=VALUE`'
    check:
      - request: http://web.default.svc.cluster.local
        from: client
        cel: "output.find('Hostname: \\\\S+').replace('Hostname: ', '')"
        matches: ^web-
        label:
          en: Through the Service, `client` reaches a Pod of the Deployment `web`
          ko: '`client`가 Service를 거쳐 Deployment `web`의 Pod에 접속됩니다'
        found:
          en: The response comes from a Pod outside the Deployment.
          ko: Deployment에 속하지 않은 Pod가 응답합니다.
    solution:
      - run: kubectl patch service web -p '{"spec":{"selector":{"app":"web"}}}'
    after:
      en: The Service selected `app=website`, but the Pods had `app=web`. A selector that matches no Pods is valid, so there was no error. However, the EndpointSlice was empty. kube-proxy rejects connections to a Service without endpoints.
      ko: Service의 셀렉터는 `app=website`, Pod의 레이블은 `app=web`이었습니다. 문법상 문제가 없어 오류는 나지 않고 EndpointSlice만 비어 있었으며, 이런 Service로 가는 연결은 kube-proxy의 규칙이 거부합니다.
    result:
      view: application
      focus: [Service/default/web]
