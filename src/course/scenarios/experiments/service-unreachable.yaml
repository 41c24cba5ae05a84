id: service-unreachable
question:
  en: My Pod is running. Why can’t I reach its Service?
  ko: Pod는 실행 중인데 왜 Service에 연결되지 않을까요?
topic: network
search:
  en:
    - connection refused when calling a Service
    - Service is not working
    - wrong targetPort
    - how does one Pod talk to another
    - frontend cannot connect to the backend
    - curl to my Service fails or times out but the Pods are healthy
    - my app cannot connect to the database by name
  ko:
    - Service에 접속이 안 돼요
    - 서비스를 호출하면 연결이 거부돼요
    - Pod끼리 통신이 안 돼요
    - 프런트엔드에서 백엔드 연결 실패
    - Pod는 정상인데 Service가 응답하지 않아요
    - 앱에서 DB에 연결이 안 돼요
cases:
  - id: no-endpoints
    question:
      en: Why does my Service have no endpoints?
      ko: Service에 왜 엔드포인트가 없을까요?
    lead:
      en: The Pod has the label `app=api`. Only the Service’s selector differs between the two runs.
      ko: Pod의 레이블은 `app=api`입니다. 두 실행은 Service의 셀렉터만 다릅니다.
    before: { target: 8080 }
    values: { selector: backend, target: 8080 }
    search:
      en:
        - Service has no endpoints
        - selector does not match the Pod labels
        - how does a Service find its Pods
      ko:
        - 엔드포인트가 비어 있어요
        - 셀렉터와 레이블이 안 맞아요
        - Service는 Pod를 어떻게 찾나요
  - id: namespace
    question:
      en: Why can’t I reach a Service in another namespace?
      ko: 다른 네임스페이스의 Service에는 왜 연결되지 않을까요?
    before: { target: 8080, host: qualified }
    values: { target: 8080, host: short }
    search:
      en:
        - call a Service in another namespace
        - could not resolve host
        - Service DNS name does not resolve
        - what is svc.cluster.local
      ko:
        - 다른 네임스페이스의 Service 호출
        - 서비스 이름으로 접속이 안 돼요
        - DNS 조회가 실패해요
  - id: ports
    question:
      en: How do port and targetPort differ?
      ko: port와 targetPort는 어떻게 다를까요?
    values: { target: 8080 }
    search:
      en:
        - difference between port, targetPort and containerPort
      ko:
        - port targetPort containerPort 차이
        - 타겟 포트가 뭔가요
background: chapter-services/ports
lead:
  en: 'The Pod has the label `app=api` and listens on port 8080. It is in the `default` namespace; `shop` is another one.'
  ko: 'Pod는 레이블이 `app=api`이고 8080 포트를 리슨합니다. `default` 네임스페이스에 있으며, `shop`은 다른 네임스페이스입니다.'
start:
  steps:
    - { image: 'shop/api:v1', description: listen=8080 /*=200 }
    - apply: api.yaml
    - run: kubectl run client --image=curlimages/curl --command -- sleep 86400
    - wait: 15s
controls:
  - id: selector
    path: spec.selector.app
    values: [api, backend]
  - id: target
    path: spec.ports[0].targetPort
    values: [80, 8080]
  - id: host
    sets: steps
    label: { en: The client calls, ko: 호출할 주소 }
    values:
      - name: api
        label: api
        steps:
          - run: kubectl exec client -- curl -sS -m 3 api
            mayFail: true
      - name: port
        label: api:8080
        steps:
          - run: kubectl exec client -- curl -sS -m 3 api:8080
            mayFail: true
      - name: short
        label: { en: api from shop, ko: shop에서 api }
        steps:
          - apply: other-client.yaml
          - wait: 10s
          - run: kubectl exec -n shop client -- curl -sS -m 3 api
            mayFail: true
      - name: qualified
        label: { en: api.default from shop, ko: shop에서 api.default }
        steps:
          - apply: other-client.yaml
          - wait: 10s
          - run: kubectl exec -n shop client -- curl -sS -m 3 api.default
            mayFail: true
action:
  label: { en: Send a request, ko: 요청 보내기 }
  steps:
    - control: host
duration: 1s
measure: { picture: status }
goal:
  text: { en: the Pod responds, ko: Pod가 응답함 }
  when: { equals: 200 }
  solution: { target: 8080 }
predict:
  values: { host: port }
  lead:
    en: 'The Service has `port: 80` and the app listens on 8080. The client now calls `api:8080`.'
    ko: 'Service는 `port: 80`이고 앱은 8080 포트에서 리슨합니다. 이번에는 `api:8080`을 호출합니다.'
  text:
    en: How far does the request get?
    ko: 요청은 어디까지 갈까요?
  options:
    - id: responds
      text: { en: The app responds, ko: 앱이 응답함 }
      when: { equals: 200 }
    - id: refused
      text: { en: The Pod refuses it, ko: Pod가 거부함 }
      when: { picture: lastStop, equals: pod.refuses }
    - id: lost
      text: { en: It never reaches the Pod, ko: Pod에 닿지 못함 }
      when: { picture: lastStop, equals: service.noPort }
picture:
  view: application
  namespace: shop
  stop: 99
sentences:
  - when: { equals: 200 }
    outcome:
      en: 200 OK
      ko: 200 OK
    tone: good
    text:
      en: '**The name, the selector, and the ports all match.** The client calls `port`, and the Service forwards to `targetPort` on a selected Pod.'
      ko: '**이름, 셀렉터, 포트가 모두 맞습니다.** 클라이언트가 `port`로 호출하면 Service가 선택한 Pod의 `targetPort`로 전달합니다.'
  - when: { equals: unresolved }
    outcome:
      en: Name not found
      ko: 이름 조회 실패
    tone: bad
    text:
      en: '**A short name works only within the same namespace.** From elsewhere, use `api.default` or `api.default.svc.cluster.local`.'
      ko: '**짧은 이름은 같은 네임스페이스 안에서만 쓸 수 있습니다.** 다른 곳에서는 `api.default`나 `api.default.svc.cluster.local`을 쓰세요.'
  - when: { picture: lastStop, equals: service.noPort }
    outcome:
      en: No such Service port
      ko: Service에 없는 포트
    tone: bad
    text:
      en: '**The Service has no port 8080.** Clients must call its `port`, whichever port the app listens on.'
      ko: '**Service에는 8080 포트가 없습니다.** 앱이 어느 포트를 리슨하든 클라이언트는 Service의 `port`로 호출해야 합니다.'
  - when: { picture: lastStop, equals: service.empty }
    outcome:
      en: No endpoints
      ko: 엔드포인트 없음
    tone: bad
    text:
      en: '**The selector matches no Pod, so the Service has no endpoints.** A Service finds Pods by their labels, not by their names.'
      ko: '**셀렉터에 맞는 Pod가 없어 엔드포인트가 비어 있습니다.** Service는 이름이 아니라 레이블로 Pod를 찾습니다.'
  - when: { picture: lastStop, equals: pod.refuses }
    outcome:
      en: Connection refused
      ko: 연결 거부
    tone: bad
    text:
      en: '**The request reaches the Pod, but on the wrong port.** `targetPort` must be the port that the app listens on; `containerPort` does not change it.'
      ko: '**요청이 Pod까지 가지만 포트가 틀렸습니다.** `targetPort`는 앱이 리슨하는 포트여야 하며, `containerPort`로는 바뀌지 않습니다.'
real:
  en: A NetworkPolicy or a firewall between the nodes can also block a correct Service.
  ko: Service가 올바르더라도 NetworkPolicy나 노드 사이의 방화벽에 막힐 수 있습니다.
source: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/
files:
  api.yaml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: api
    spec:
      selector:
        app: api
      ports:
      - port: 80
        targetPort: 80
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: api
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: api
      template:
        metadata:
          labels:
            app: api
        spec:
          containers:
          - name: api
            image: shop/api:v1
            ports:
            - containerPort: 8080
  other-client.yaml: |
    apiVersion: v1
    kind: Namespace
    metadata:
      name: shop
    ---
    apiVersion: v1
    kind: Pod
    metadata:
      name: client
      namespace: shop
    spec:
      containers:
      - name: client
        image: curlimages/curl
        command: ["sleep", "86400"]
