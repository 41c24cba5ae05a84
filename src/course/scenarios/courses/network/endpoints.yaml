id: endpoints
title:
  en: A Service and its endpoints
  ko: Service와 엔드포인트
minutes: 4
domains: [cka/networking, ckad/networking, ckne/services]
background: chapter-services/endpoints
about:
  en: Create a Service and see how labels determine which Pods are its endpoints.
  ko: Service를 만들고, 레이블에 따라 어떤 Pod가 엔드포인트가 되는지 봅니다.
start:
  steps:
    - run: kubectl create deployment web --image=traefik/whoami:v1.11 --replicas=3
    - run: kubectl run client --image=nicolaka/netshoot -- sleep infinity
    - wait: 6s
tasks:
  - id: expose
    text:
      en: The Pods of the Deployment `web` listen on port 80. Create a Service `web` that lets `client` reach them on port 8080.
      ko: Deployment `web`의 Pod는 80번 포트에서 리슨합니다. `client`가 8080번 포트로 접속할 수 있는 Service `web`을 만드세요.
    exam: true
    view: application
    panel: terminal
    hints:
      - en: Fill in the numbers in `kubectl expose deployment web --port=NUMBER --target-port=NUMBER`. The first is the Service’s port, and the second is the Pods’.
        ko: '`kubectl expose deployment web --port=NUMBER --target-port=NUMBER`에 숫자를 채우세요. 앞은 Service의 포트, 뒤는 Pod의 포트입니다.'
    warnings:
      - when:
          get: service/web
          cel: object.spec.ports.exists(p, string(p.targetPort) == '8080')
        text:
          en: The Service forwards to port 8080, but the Pods listen on 80. Run `kubectl delete service web`, and create it again.
          ko: Service는 8080번 포트로 전달하는데 Pod는 80번 포트에서 리슨합니다. `kubectl delete service web` 명령으로 지우고 다시 만드세요.
    check:
      - get: service/web
        label:
          en: The Service `web` exists
          ko: Service `web`이 있습니다
      - request: http://web:8080
        from: client
        contains: 'Hostname: web-'
        label:
          en: '`curl web:8080` in `client` reaches a `web` Pod'
          ko: '`client`의 `curl web:8080`이 `web`의 Pod에 도착합니다'
        found:
          en: The response comes from another Pod.
          ko: 다른 Pod가 응답합니다.
    solution:
      - run: kubectl expose deployment web --port=8080 --target-port=80
    after:
      en: A controller listed the selected Pods in an EndpointSlice, and each kube-proxy turned that list into forwarding rules. See `kubectl get endpointslices`.
      ko: 컨트롤러가 셀렉터에 맞는 Pod를 EndpointSlice에 기록하고, 각 노드의 kube-proxy가 이를 규칙으로 만들었습니다. `kubectl get endpointslices`로 확인해 보세요.

  - id: isolate
    text:
      en: Take the Pod `${{ pod }}` out of the Service `web` for debugging. The Pod must keep running.
      ko: 디버깅을 위해 Pod `${{ pod }}`만 Service `web`에서 빼세요. 이 Pod는 계속 실행되어야 합니다.
    exam: true
    let:
      pod:
        get: pods
        labels:
          app: web
        jsonpath: '{.items[0].metadata.name}'
    hints:
      - en: The Service selects by the label `app`. `kubectl label pod NAME KEY-` removes a label.
        ko: Service는 `app` 레이블로 Pod를 고릅니다. 레이블은 `kubectl label pod NAME KEY-`로 지웁니다.
    check:
      - ready: pod/${{ pod }}
        label:
          en: '`${{ pod }}` keeps running'
          ko: '`${{ pod }}` Pod가 계속 실행됩니다'
      - get: endpointslices
        labels:
          kubernetes.io/service-name: web
        cel: '!items.filter(s, has(s.endpoints) && s.endpoints != null).map(s, s.endpoints.filter(e, e.conditions.ready)).flatten().exists(e, e.targetRef.name == vars.pod)'
        label:
          en: It is not an endpoint of the Service
          ko: 이 Pod는 Service의 엔드포인트가 아닙니다
        found:
          en: The Service still sends traffic to it.
          ko: Service가 아직 이 Pod로 보냅니다.
      - get: endpointslices
        labels:
          kubernetes.io/service-name: web
        cel: items.filter(s, has(s.endpoints) && s.endpoints != null).map(s, s.endpoints.filter(e, e.conditions.ready)).flatten().size()
        atLeast: 3
        label:
          en: The Service has 3 ready endpoints
          ko: Service에 준비된 엔드포인트가 3개 있습니다
        found:
          en: It has ${{ value }}.
          ko: ${{ value }}개입니다.
    solution:
      - run: kubectl label pod ${{ pod }} app-
    after:
      en: Without the label, the Pod no longer belongs to the Service or the ReplicaSet, because both select Pods by label. The ReplicaSet created a replacement.
      ko: 레이블이 없어진 Pod는 Service뿐 아니라 ReplicaSet에서도 빠졌고, ReplicaSet은 대신할 Pod를 만들었습니다. 둘 다 레이블로 Pod를 찾기 때문입니다.
    result:
      view: application
      select: Service/default/web
      focus: [Service/default/web, 'Pod/default/${{ pod }}']
