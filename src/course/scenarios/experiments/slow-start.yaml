id: slow-start
question:
  en: Why is my app killed before it finishes starting?
  ko: 앱이 다 뜨기도 전에 왜 재시작될까요?
topic: pods
search:
  en:
    - liveness probe kills my slow application
    - Spring Boot or Java app restarts during startup
    - 'Liveness probe failed: connection refused'
    - my app takes a long time to start
    - Pod restarts before it becomes ready
    - slow starting container in a restart loop
    - health check fails while the app is warming up
  ko:
    - 시작이 느린 앱이 계속 재시작돼요
    - 스프링 부트가 뜨기 전에 죽어요
    - 자바 앱 기동 시간이 오래 걸려요
    - 부팅 중에 liveness 프로브가 실패해요
    - 준비되기 전에 재시작돼요
    - 초기화가 오래 걸리는 컨테이너
    - 앱이 다 뜨기 전에 헬스 체크가 실패해요
cases:
  - id: startup-probe
    question:
      en: What is a startup probe for?
      ko: startup 프로브는 왜 필요할까요?
    values: { startup: long }
    search:
      en:
        - difference between startup and liveness probes
      ko:
        - startupProbe는 언제 쓰나요
        - 스타트업 프로브가 왜 필요한가요
        - startup과 liveness 프로브 차이
  - id: too-short
    question:
      en: What if the startup probe gives up too early?
      ko: startup 프로브의 제한 시간이 너무 짧으면 어떻게 될까요?
    before: { startup: long }
    values: { startup: short }
    search:
      en:
        - Startup probe failed
        - startupProbe fails
        - how to set failureThreshold and periodSeconds
      ko:
        - failureThreshold 설정
        - startup 프로브가 실패해요
  - id: initial-delay
    question:
      en: How long should initialDelaySeconds be?
      ko: initialDelaySeconds는 얼마로 해야 할까요?
    values: { liveness: 60 }
    search:
      en:
        - startupProbe vs initialDelaySeconds
      ko:
        - startupProbe와 initialDelaySeconds 차이
        - initialDelaySeconds는 얼마로 하나요
lead:
  en: This app needs 45 seconds to start. Its liveness probe checks every 10 seconds and gives up after three failures.
  ko: 이 앱은 시작하는 데 45초가 걸립니다. liveness 프로브는 10초마다 검사하고 3번 실패하면 재시작합니다.
background: chapter-updates/startup
start:
  steps:
    - { image: 'shop/web:v1', description: start=45s stop=exit }
controls:
  - id: readiness
    path: spec.template.spec.containers[0].readinessProbe.initialDelaySeconds
    values: [0, 60]
    heading:
      en: readiness waits ${{ readiness }} s
      ko: readiness ${{ readiness }}초 대기
  - id: liveness
    path: spec.template.spec.containers[0].livenessProbe.initialDelaySeconds
    values: [0, 60]
    heading:
      en: liveness waits ${{ liveness }} s
      ko: liveness ${{ liveness }}초 대기
  - id: startup
    path: spec.template.spec.containers[0].startupProbe
    values:
      - { name: none, label: { en: not set, ko: 없음 }, absent: true }
      - name: short
        label: { en: 4 × 5 s, ko: 5초 × 4번 }
        to: { httpGet: { port: 80 }, periodSeconds: 5, failureThreshold: 4 }
      - name: long
        label: { en: 24 × 5 s, ko: 5초 × 24번 }
        to: { httpGet: { port: 80 }, periodSeconds: 5, failureThreshold: 24 }
action:
  label: { en: Start the app, ko: 앱 시작 }
  steps:
    - apply: web.yaml
duration: 85s
measure: restarts
goal:
  text: { en: ready without a restart, ko: 재시작 없이 준비됨 }
  when: { atMost: 0, check: { ready: deployment/web } }
  solution: { startup: long }
predict:
  values: { readiness: 60 }
  lead:
    en: We make the readiness probe wait 60 seconds before its first check.
    ko: readiness 프로브가 60초를 기다린 뒤에 검사를 시작하게 합니다.
  text:
    en: What happens to the app now?
    ko: 이제 앱은 어떻게 될까요?
  options:
    - id: killed
      text: { en: It is still killed, ko: 여전히 강제 종료됨 }
      when: { note: probeKills }
    - id: ready
      text: { en: It becomes ready, ko: 준비 상태가 됨 }
      when: { check: { ready: deployment/web } }
    - id: waits
      text: { en: 'It runs, but is never ready', ko: 실행되지만 준비되지 않음 }
      when: { atMost: 0 }
picture:
  show: time
  subject: Deployment/default/web
sentences:
  - when: { note: probeKills, chosen: { startup: short } }
    text:
      en: '**A startup probe also kills the container when it gives up.** `failureThreshold` × `periodSeconds` must cover the slowest start.'
      ko: '**startup 프로브도 끝내 실패하면 컨테이너를 종료합니다.** `failureThreshold` × `periodSeconds`가 최대 시작 시간보다 길어야 합니다.'
  - when: { note: probeKills, chosen: { readiness: 60 } }
    text:
      en: '**Delaying the readiness probe does not help.** The liveness probe does not wait for the Pod to be ready.'
      ko: '**readiness 프로브를 늦춰도 소용없습니다.** liveness 프로브는 Pod가 준비되기를 기다리지 않습니다.'
  - when: { note: probeKills }
    text:
      en: '**The liveness probe cannot tell a slow start from a hang.** Each restart begins from scratch, so the app never becomes ready.'
      ko: '**liveness 프로브는 느린 시작과 장애를 구별하지 못합니다.** 재시작할 때마다 처음부터 시작하므로 앱이 끝내 준비되지 않습니다.'
  - when: { note: startupHolds, atMost: 0 }
    text:
      en: '**The startup probe holds back the other probes until the app is up.** It allows two minutes, but stops waiting as soon as it passes.'
      ko: '**앱이 뜰 때까지 startup 프로브가 다른 프로브의 검사를 미룹니다.** 최대 2분을 허용하지만 성공하면 더 기다리지 않습니다.'
  - when: { note: livenessWaits, atMost: 0 }
    text:
      en: '**A fixed delay works if you guess the start time well.** A startup probe is safer, because it waits only as long as each start takes.'
      ko: '**시작 시간을 잘 안다면 그만큼 기다리게 해도 됩니다.** 실제로 걸리는 만큼만 기다리는 startup 프로브가 더 안전합니다.'
real:
  en: Start times vary with CPU limits and the load on the node, so leave a generous margin.
  ko: 시작 시간은 CPU 제한과 노드의 부하에 따라 달라지므로 여유를 넉넉히 두세요.
source: https://kubernetes.io/docs/concepts/workloads/pods/probes/#startup-probe
files:
  web.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 1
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
            image: shop/web:v1
            ports:
            - containerPort: 80
            readinessProbe:
              initialDelaySeconds: 0
              httpGet: {port: 80}
            livenessProbe:
              initialDelaySeconds: 0
              httpGet: {port: 80}
            startupProbe:
              httpGet: {port: 80}
