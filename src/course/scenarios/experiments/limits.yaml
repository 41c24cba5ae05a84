id: limits
question:
  en: How do requests and limits differ?
  ko: requests와 limits는 어떻게 다를까요?
topic: pods
search:
  en:
    - difference between resource requests and limits
    - requests vs limits
    - CPU limit vs memory limit
    - how much CPU and memory should I request
  ko:
    - requests와 limits 차이
    - 리소스 요청량과 제한은 뭐가 달라요
    - 리퀘스트 리밋 비교
    - CPU와 메모리는 얼마로 설정하나요
cases:
  - id: oom-killed
    question:
      en: Why is my container OOMKilled with exit code 137?
      ko: 컨테이너가 왜 OOMKilled(종료 코드 137)로 죽을까요?
    before: { bound: limits, cpu: 500m, memory: 256Mi }
    values: { bound: limits, cpu: 500m }
    search:
      en:
        - why was my container OOMKilled
        - exit code 137
        - what happens when a container exceeds its memory limit
        - Pod runs out of memory and restarts
        - my Pod is killed for using too much memory
      ko:
        - OOMKilled는 왜 생기나요
        - 종료 코드 137
        - 메모리 limit을 넘으면 어떻게 되나요
        - 메모리 부족으로 Pod가 죽어요
        - 메모리를 많이 쓰면 Pod가 종료되나요
  - id: throttling
    question:
      en: Why does a CPU limit slow my app down?
      ko: CPU limit을 걸면 왜 앱이 느려질까요?
    before: { bound: limits, cpu: 500m, memory: 256Mi }
    values: { bound: limits, memory: 256Mi }
    search:
      en:
        - what happens when a container reaches its CPU limit
        - CPU throttling
        - my app is slow although the node has free CPU
        - should I set CPU limits
      ko:
        - CPU limit을 초과하면 어떻게 되나요
        - CPU 스로틀링
        - CPU 쓰로틀링 때문에 응답이 느려요
        - CPU 제한을 걸어야 하나요
  - id: above-request
    question:
      en: Can a Pod use more than it requests?
      ko: Pod는 requests보다 많이 쓸 수 있을까요?
    before: { bound: limits }
    search:
      ko:
        - request보다 많이 쓸 수 있나요
  - id: only-limit
    question:
      en: What if I set a limit but no request?
      ko: limit만 설정하면 어떻게 될까요?
    before: { bound: limits, cpu: 500m, memory: 256Mi }
    values: { bound: limits, cpu: 500m, memory: 64Gi }
    search:
      ko:
        - limit만 설정하면 어떻게 되나요
lead:
  en: For five seconds, this app needs 300m of CPU. Meanwhile, its memory slowly grows past 128Mi.
  ko: 이 앱은 5초 동안 CPU 300m이 필요합니다. 메모리 사용량은 서서히 늘어 128Mi를 넘습니다.
background: chapter-resources/limit
start:
  steps:
    - { image: 'shop/web:v1', description: cpu=15ms threads=1 memory=30Mi grow=4Mi/s }
    - apply: web.yaml
    - run: kubectl run client --image=busybox:1.36 -- sleep 86400
    - wait: 10s
controls:
  - id: bound
    sets: key
    path: spec.template.spec.containers[0].resources.requests
    values: [requests, limits]
  - id: cpu
    path: spec.template.spec.containers[0].resources.requests.cpu
    values: [200m, 500m]
  - id: memory
    path: spec.template.spec.containers[0].resources.requests.memory
    values: [128Mi, 256Mi, 64Gi]
action:
  label: { en: Send load, ko: 부하 보내기 }
  steps:
    - { load: 'http://10.96.0.80', from: client, perSecond: 20 }
    - wait: 5s
    - { load: 'http://10.96.0.80', from: client, perSecond: 3 }
    - wait: 6s
    - stopLoad: true
duration: 10s
measure: outcome
compare: { bound: limits }
predict:
  values: { bound: limits }
  lead:
    en: We turn the requests, 200m of CPU and 128Mi of memory, into limits.
    ko: CPU 200m과 메모리 128Mi를 `requests` 대신 `limits`에 적습니다.
  text:
    en: What happens to the container?
    ko: 컨테이너는 어떻게 될까요?
  options:
    - id: slowed
      text: { en: It only slows down, ko: 느려지기만 함 }
      when: { note: throttled, noNote: overLimit }
    - id: killed
      text: { en: It is killed without slowing down, ko: 느려지지 않고 강제 종료됨 }
      when: { note: overLimit, noNote: throttled }
    - id: both
      text: { en: 'It slows down, and is killed later', ko: 느려졌다가 나중에 강제 종료됨 }
      when: { note: [overLimit, throttled] }
picture:
  show: time
  subject: Deployment/default/web
sentences:
  - when: { note: unschedulable, chosen: { bound: limits } }
    outcome:
      en: Pending
      ko: Pending
    tone: bad
    text:
      en: '**A limit without a request also becomes the request.** No node can reserve that much memory, so the Pod stays Pending.'
      ko: '**limits만 쓰면 같은 값이 requests에도 적용됩니다.** 그만큼 예약할 수 있는 노드가 없어 Pod가 Pending에 머뭅니다.'
  - when: { note: unschedulable }
    outcome:
      en: Pending
      ko: Pending
    tone: bad
    text:
      en: '**The scheduler looks at requests, not at actual usage.** No node can reserve that much memory, so the Pod stays Pending.'
      ko: '**스케줄러는 실제 사용량이 아니라 requests를 봅니다.** 그만큼 예약할 수 있는 노드가 없어 Pod가 Pending에 머뭅니다.'
  - when: { note: [overLimit, throttled] }
    outcome:
      en: Throttled and OOMKilled
      ko: 스로틀링, OOMKilled
    tone: bad
    text:
      en: '**A request reserves resources; a limit caps them.** At its CPU limit, a container slows down. At its memory limit, it is killed.'
      ko: '**requests는 예약이고 limits는 상한입니다.** CPU 제한에 도달하면 느려지고, 메모리 제한에 도달하면 강제 종료됩니다.'
  - when: { note: overLimit }
    outcome:
      en: OOMKilled
      ko: OOMKilled
    tone: bad
    text:
      en: '**At its memory limit, the container is killed with exit code 137.** That happens even though the node has free memory.'
      ko: '**메모리 제한에 도달하면 종료 코드 137로 강제 종료됩니다.** 노드에 메모리가 남아 있어도 마찬가지입니다.'
  - when: { note: throttled }
    text:
      en: '**At its CPU limit, the container slows down but is not killed.** Its work has to wait even though the node has idle CPU.'
      ko: '**CPU 제한에 도달하면 느려질 뿐 종료되지는 않습니다.** 노드의 CPU가 남아 있어도 작업이 기다려야 합니다.'
  - when: { note: aboveRequest }
    outcome:
      en: Uses more, keeps running
      ko: 초과해도 계속 실행
    tone: good
    text:
      en: '**A container may use more than it requests.** If the node runs low on memory, Pods above their requests are evicted first.'
      ko: '**컨테이너는 requests보다 많이 쓸 수 있습니다.** 다만 노드의 메모리가 부족해지면 이런 Pod부터 축출됩니다.'
  - when: { note: aboveCpuRequest }
    outcome:
      en: Uses more, keeps running
      ko: 초과해도 계속 실행
    tone: good
    text:
      en: '**A container may use the CPU that others leave idle.** On a busy node, containers share CPU in proportion to their requests.'
      ko: '**남는 CPU는 requests를 넘어서도 쓸 수 있습니다.** 노드가 바쁠 때는 requests에 비례해 나눠 씁니다.'
  - when: { check: { ready: deployment/web } }
    text:
      en: '**The app has all that it needs for now.** If its memory keeps growing, a larger number only postpones the problem.'
      ko: '**지금은 리소스가 충분합니다.** 하지만 메모리가 계속 늘어난다면 값을 키워도 문제를 미룰 뿐입니다.'
real:
  en: The kernel first reclaims cached files, so a container can stay near its memory limit for a while before it is killed.
  ko: 커널은 파일 캐시부터 회수하므로 컨테이너가 메모리 제한 근처에서 한동안 버티기도 합니다.
source: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#requests-and-limits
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
            resources:
              requests:
                cpu: 200m
                memory: 128Mi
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
