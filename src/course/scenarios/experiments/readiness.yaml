id: readiness
question:
  en: How soon does a broken Pod stop getting requests?
  ko: 고장 난 Pod는 언제부터 요청을 받지 않을까요?
lead:
  en: A client sends 10 requests a second to three Pods. Then web-2 loses its page for 15 seconds.
  ko: 클라이언트가 Pod 3개에 초당 요청 10개를 보냅니다. 그러다 web-2의 페이지가 15초 동안 사라집니다.
background: chapter-updates/not-ready
start:
  cluster: small
  steps:
    - apply: web.yaml
    - apply: client.yaml
    - wait: 15s
    - { load: 'http://10.96.0.80', from: client, perSecond: 10 }
    - wait: 1s
controls:
  - id: period
    path: spec.template.spec.containers[0].readinessProbe.periodSeconds
    values: [1, 2, 4]
    default: 2
  - id: threshold
    path: spec.template.spec.containers[0].readinessProbe.failureThreshold
    values: [1, 3]
    default: 3
action:
  label: { en: Break web-2, ko: web-2 고장 내기 }
  steps:
    - run: kubectl exec web-2 -- mv /usr/share/nginx/html/index.html /tmp
    - wait: 15s
    - run: kubectl exec web-2 -- mv /tmp/index.html /usr/share/nginx/html
duration: 8s
measure: failedRequests
picture:
  show: time
  subject: StatefulSet/default/web
sentences:
  - when: { atLeast: 1 }
    text:
      en: '**web-2 returns errors until its probe marks it as not ready.** Then the Service stops sending it requests. A readiness probe never restarts a container.'
      ko: '**프로브가 고장을 알아챌 때까지 web-2는 오류를 반환합니다.** 그 뒤에는 Service가 요청을 보내지 않습니다. readiness 프로브는 컨테이너를 재시작하지 않습니다.'
  - when: { atMost: 0 }
    text:
      en: '**The probe failed before any request did.** The Service stops sending requests to a Pod that is not ready.'
      ko: '**요청이 실패하기 전에 프로브가 먼저 실패했습니다.** Service는 준비되지 않은 Pod에 요청을 보내지 않습니다.'
real:
  en: Connections that are already open keep reaching a Pod that is not ready.
  ko: 이미 열려 있는 연결은 준비되지 않은 Pod에도 계속 전달됩니다.
source: https://kubernetes.io/docs/concepts/workloads/pods/probes/#readiness-probe
files:
  web.yaml: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: web
    spec:
      replicas: 3
      podManagementPolicy: Parallel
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
            image: nginx:1.27
            readinessProbe:
              httpGet:
                path: /
                port: 80
              periodSeconds: 2
              failureThreshold: 3
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      clusterIP: 10.96.0.80
      selector:
        app: web
      ports:
      - port: 80
  client.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: client
    spec:
      containers:
      - name: client
        image: busybox:1.36
        command: ["sleep", "86400"]
