id: probes
question:
  en: How do liveness and readiness probes differ?
  ko: liveness와 readiness 프로브는 어떻게 다를까요?
topic: pods
search:
  en:
    - difference between liveness and readiness probes
    - livenessProbe vs readinessProbe
    - what happens when a readiness probe fails
    - does a failed readiness probe restart the Pod
    - which health check should I use
    - traffic still goes to an unhealthy Pod
    - stop sending traffic to a Pod that is not ready
    - do I need both probes
  ko:
    - liveness와 readiness 차이
    - livenessProbe랑 readinessProbe 뭐가 달라요
    - 라이브니스 레디니스 프로브 비교
    - readiness 프로브가 실패하면 어떻게 되나요
    - readiness가 실패하면 재시작되나요
    - 헬스 체크는 어떤 걸 써야 하나요
    - 헬스체크 실패
    - 고장 난 Pod로 트래픽이 계속 가요
    - 준비되지 않은 Pod로 트래픽이 들어와요
    - 프로브 종류
cases:
  - id: liveness
    question:
      en: What happens when a liveness probe fails?
      ko: liveness 프로브가 실패하면 어떻게 될까요?
    before: { check: readinessProbe }
    search:
      en:
        - Container failed liveness probe, will be restarted
        - restart a hung application automatically
      ko:
        - liveness 프로브가 실패하면 어떻게 되나요
        - 먹통이 된 앱을 자동으로 재시작
  - id: not-ready
    question:
      en: Why is my Pod Running but not ready?
      ko: Pod가 Running인데 왜 Ready가 아닐까요?
    lead:
      en: One Pod starts to return errors and fails its readiness probe, but its process keeps running.
      ko: Pod 하나가 오류를 응답하기 시작해 readiness 프로브에 실패합니다. 프로세스는 계속 실행됩니다.
    before: { check: readinessProbe, trouble: brief }
    values: { check: readinessProbe }
    search:
      en:
        - Pod is Running but not ready 0/1
        - my Pod is Running but NotReady
        - 'Readiness probe failed: HTTP probe failed with statuscode'
        - why was my Pod removed from the endpoints
      ko:
        - Running인데 READY가 0/1이에요
        - Pod가 엔드포인트에서 빠졌어요
lead:
  en: One Pod starts to return errors, but its process keeps running. Both probes make the same check.
  ko: Pod 하나가 프로세스는 살아 있는 채로 오류를 응답하기 시작합니다. 두 프로브의 검사 내용은 같습니다.
background: chapter-updates/liveness
start:
  steps:
    - apply: web.yaml
    - run: kubectl run client --image=busybox:1.36 -- sleep 86400
    - wait: 15s
    - { load: 'http://10.96.0.80', from: client, perSecond: 5 }
controls:
  - id: replicas
    path: spec.replicas
    values: [1, 2]
    default: 2
  - id: check
    sets: key
    path: spec.template.spec.containers[0].livenessProbe
    values: [livenessProbe, readinessProbe]
  - id: trouble
    sets: steps
    label: { en: The errors last, ko: 오류 지속 시간 }
    values:
      - name: lasting
        label: { en: until a restart, ko: 재시작할 때까지 }
        heading: { en: lasting errors, ko: 계속되는 오류 }
        steps:
          - wait: 14s
      - name: brief
        label: { en: 14 seconds, ko: 14초 }
        heading: { en: errors for 14 s, ko: 14초 동안 오류 }
        steps:
          - wait: 14s
          - run: kubectl exec ${{ pod }} -- touch /usr/share/nginx/html/index.html
action:
  label: { en: Break a Pod, ko: Pod 고장 내기 }
  let:
    pod: { get: pods, labels: { app: web }, jsonpath: '{.items[0].metadata.name}' }
  steps:
    - run: kubectl exec ${{ pod }} -- rm /usr/share/nginx/html/index.html
    - control: trouble
duration: 10s
measure: restarts
compare: { check: readinessProbe }
picture:
  show: time
  subject: Deployment/default/web
sentences:
  - when: { note: probeKills, chosen: { trouble: brief } }
    outcome:
      en: Restarted
      ko: 재시작됨
    tone: neutral
    text:
      en: '**Liveness restarts a container that would have recovered by itself.** Use it only for failures that need a restart.'
      ko: '**liveness는 저절로 회복될 컨테이너도 재시작합니다.** 재시작해야만 풀리는 장애에만 쓰세요.'
  - when: { note: probeKills }
    outcome:
      en: Restarted
      ko: 재시작됨
    tone: neutral
    text:
      en: '**A failed liveness probe restarts the container.** Until then, the Pod counts as ready and keeps getting requests.'
      ko: '**liveness 프로브가 실패하면 컨테이너를 재시작합니다.** 그때까지는 준비된 Pod로 취급되어 요청을 계속 받습니다.'
  - when: { note: readyAgain, atMost: 0 }
    outcome:
      en: Traffic paused, no restart
      ko: 재시작 없이 잠시 제외
    tone: neutral
    text:
      en: '**Readiness pauses the traffic until the Pod recovers.** The same container then gets requests again, without a restart.'
      ko: '**readiness는 Pod가 회복될 때까지 트래픽을 끊습니다.** 회복되면 재시작 없이 같은 컨테이너가 다시 요청을 받습니다.'
  - when: { note: [turnsUnready, noEndpoints], atMost: 0 }
    outcome:
      en: No Pod gets traffic
      ko: 요청을 받을 Pod 없음
    tone: bad
    text:
      en: '**The only Pod is not ready, so every request fails.** Readiness protects clients only if another Pod can take over.'
      ko: '**하나뿐인 Pod가 준비되지 않아 요청이 모두 실패합니다.** readiness는 대신 받아 줄 Pod가 있어야 도움이 됩니다.'
  - when: { note: turnsUnready, atMost: 0 }
    outcome:
      en: No traffic, no restart
      ko: 재시작 없이 트래픽 제외
    tone: neutral
    text:
      en: '**Liveness restarts the container; readiness only stops its traffic.** This Pod stays broken, which is why many applications use both.'
      ko: '**liveness는 컨테이너를 재시작하고, readiness는 트래픽만 끊습니다.** 이 Pod는 고장 난 채로 남기 때문에 흔히 둘을 함께 씁니다.'
real:
  en: Probes run every 10 seconds by default, so three failures take up to 30 seconds.
  ko: 프로브의 기본 주기는 10초이므로 3번 실패하기까지 최대 30초가 걸립니다.
source: https://kubernetes.io/docs/concepts/workloads/pods/probes/
files:
  web.yaml: |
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
          - name: web
            image: nginx:1.27
            livenessProbe:
              httpGet: {path: /, port: 80}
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
