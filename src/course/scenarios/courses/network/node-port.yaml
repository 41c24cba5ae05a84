id: node-port
title:
  en: NodePort and load balancer
  ko: NodePort와 로드 밸런서
minutes: 4
domains: [cka/networking, ckad/networking, ckne/services]
background: chapter-ingress/node-port
about:
  en: Expose a Service outside the cluster, first with a NodePort and then with a LoadBalancer.
  ko: Service를 NodePort로, 그다음에는 LoadBalancer로 클러스터 외부에 노출합니다.
start:
  steps:
    - run: kubectl create deployment web --image=traefik/whoami:v1.11 --replicas=1
    - apply: web-service
    - wait: 5s
tasks:
  - id: node-port
    text:
      en: Make the Service `web` reachable from outside the cluster on port 30080 of the nodes.
      ko: 클러스터 외부에서 노드의 30080번 포트로 Service `web`에 접속할 수 있게 하세요.
    exam: true
    view: application
    open: web-service
    question:
      text:
        en: Will `cp-1`, which has no `web` Pod, respond too?
        ko: '`web`의 Pod가 없는 `cp-1`도 응답할까요?'
      observe:
        request: http://10.0.0.11:30080
        cel: ok
      options:
        - value: 'true'
          text:
            en: Yes
            ko: 예
        - value: 'false'
          text:
            en: No
            ko: 아니요
    hints:
      - en: 'In the editor, set `type: NodePort`. Add the line `nodePort: 30080`, lined up under `port: 80`, and press **Apply**.'
        ko: '편집기에서 `type: NodePort`로 바꾸고, `port: 80` 아래에 줄을 맞춰 `nodePort: 30080`을 넣은 뒤 **적용**을 누르세요.'
    check:
      - get: service/web
        jsonpath: '{.spec.ports[*].nodePort}'
        matches: \b30080\b
        label:
          en: The Service `web` has port 30080 on the nodes
          ko: Service `web`이 노드의 30080번 포트를 씁니다
        found:
          en: It has port ${{ value }}.
          ko: ${{ value }}번입니다.
      - request: http://10.0.0.21:30080
        label:
          en: A request from outside to `10.0.0.21:30080` succeeds
          ko: 외부에서 `10.0.0.21:30080`에 보낸 요청이 응답을 받습니다
    for: 1s
    solution:
      - run: kubectl patch service web -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30080}]}}'
    visit: 10.0.0.11:30080
    after:
      en: Every node forwards traffic on this port to the Pod, wherever the Pod runs. However, clients still need the address of a node that is up.
      ko: 모든 노드에 규칙이 있어서 Pod가 어디에 있든 전달됩니다. 다만 클라이언트가 살아 있는 노드의 주소를 알아야 합니다.

  - id: balancer
    text:
      en: Give the Service `web` its own external address.
      ko: Service `web`에 전용 외부 IP가 할당되게 하세요.
    exam: true
    let:
      ip:
        get: service/web
        jsonpath: '{.status.loadBalancer.ingress[0].ip}'
    hints:
      - en: In the editor, change `type` to `LoadBalancer`, and press **Apply**.
        ko: 편집기에서 `type`을 `LoadBalancer`로 바꾸고 **적용**을 누르세요.
    check:
      - get: service/web
        jsonpath: '{.status.loadBalancer.ingress[0].ip}'
        label:
          en: The Service has been given an external address
          ko: Service에 외부 IP가 할당되었습니다
        found:
          en: It does not have one.
          ko: 할당된 주소가 없습니다.
      - request: http://${{ ip }}
        label:
          en: A request from outside to that address succeeds
          ko: 외부에서 그 주소로 보낸 요청이 응답을 받습니다
    solution:
      - run: kubectl patch service web -p '{"spec":{"type":"LoadBalancer"}}'
    after:
      en: The cloud controller created a load balancer at `${{ ip }}`. Without that controller, the address would stay `<pending>`. The load balancer passes each request to a node port.
      ko: 클라우드의 컨트롤러가 `${{ ip }}`에 로드 밸런서를 만들었습니다. 이런 컨트롤러가 없으면 주소는 `<pending>`에 머뭅니다. 로드 밸런서는 요청을 노드 포트로 전달합니다.
    result:
      show: service
      subject: Service/default/web
files:
  web-service: |
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      type: ClusterIP
      selector:
        app: web
      ports:
        - port: 80
