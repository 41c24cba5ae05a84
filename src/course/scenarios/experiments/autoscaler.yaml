id: autoscaler
question:
  en: Why doesn’t my autoscaler add Pods?
  ko: HPA가 왜 Pod를 늘리지 않을까요?
topic: deploying
search:
  en:
    - HPA does not scale
    - HPA shows <unknown> targets
    - HorizontalPodAutoscaler is not scaling up under load
    - missing request for cpu
    - FailedGetResourceMetric
    - CPU is high but no Pods are added
    - my Deployment does not scale at high CPU
  ko:
    - HPA가 동작하지 않아요
    - HPA TARGETS가 unknown으로 나와요
    - 오토스케일링이 안 돼요
    - 부하를 줘도 Pod가 안 늘어나요
    - 스케일 아웃이 안 돼요
    - HPA에 requests가 왜 필요한가요
    - CPU가 높은데 레플리카가 그대로예요
cases:
  - id: metrics-server
    question:
      en: Does the HPA need metrics-server?
      ko: HPA에 metrics-server가 필요할까요?
    before: { cpu: 200m }
    values: { cpu: 200m, metrics: missing }
    search:
      en:
        - unable to fetch metrics from resource metrics API
      ko:
        - HPA에 metrics-server가 필요한가요
  - id: calculation
    question:
      en: How does the HPA calculate the number of replicas?
      ko: HPA는 레플리카 수를 어떻게 계산할까요?
    before: { cpu: 1000m }
    values: { cpu: 200m }
    search:
      en:
        - is CPU utilization a percentage of the request
        - how does autoscaling work
        - add replicas automatically when traffic increases
      ko:
        - HPA는 레플리카 수를 어떻게 계산하나요
        - CPU 사용률의 기준이 뭔가요
        - 오토스케일러 동작 원리
        - 트래픽이 늘면 자동으로 확장
  - id: max-replicas
    question:
      en: What happens when the HPA reaches maxReplicas?
      ko: HPA가 maxReplicas에 도달하면 어떻게 될까요?
    before: { cpu: 200m }
    values: { cpu: 200m, max: 2 }
    search:
      en:
        - HPA is stuck at maxReplicas
      ko:
        - maxReplicas에서 더 안 늘어나요
lead:
  en: The load needs about 280m of CPU. The autoscaler (HPA) aims for 50% utilization.
  ko: 부하를 처리하려면 CPU가 약 280m 필요합니다. HPA의 목표 사용률은 50%입니다.
background: chapter-resources/percent
start:
  steps:
    - control: metrics
    - { image: 'shop/web:v1', description: cpu=140ms }
    - apply: web.yaml
    - run: kubectl run client --image=busybox:1.36 -- sleep 86400
    - wait: 45s
controls:
  - id: cpu
    path: spec.template.spec.containers[0].resources.requests.cpu
    values:
      - { name: none, label: { en: not set, ko: 없음 }, absent: true }
      - 200m
      - 1000m
  - id: max
    path: spec.maxReplicas
    values: [2, 4, 10]
    default: 4
  - id: metrics
    sets: steps
    label: metrics-server
    values:
      - name: installed
        label: { en: installed, ko: 설치됨 }
        steps:
          - run: minikube addons enable metrics-server
      - { name: missing, label: { en: not installed, ko: 설치 안 됨 }, steps: [] }
action:
  label: { en: Send load, ko: 부하 보내기 }
  steps:
    - { load: 'http://10.96.0.80', from: client, perSecond: 2 }
duration: 70s
measure:
  of: readyPods
  text: { en: 'Scaled to ${{ value }} Pods', ko: 'Pod ${{ value }}개로 증가' }
goal:
  text: { en: the HPA scales to 3 Pods, ko: Pod가 3개로 늘어남 }
  when: { atLeast: 3 }
  solution: { cpu: 200m }
predict:
  values: { cpu: 1000m }
  lead:
    en: The Pod had no CPU request. Now it requests 1000m.
    ko: CPU 요청량이 없던 Pod가 이제 1000m을 요청합니다.
  text:
    en: How many Pods run under the same load?
    ko: 같은 부하에서 Pod는 몇 개가 될까요?
  options:
    - id: one
      text: { en: Still one, ko: 그대로 1개 }
      when: { equals: 1 }
    - id: some
      text: { en: Two or three, ko: 2~3개 }
      when: { atLeast: 2, atMost: 3 }
    - id: most
      text: { en: 'Four, the maximum', ko: 최대치인 4개 }
      when: { equals: 4 }
picture:
  show: time
  subject: Deployment/default/web
sentences:
  - when: { note: noMetrics, chosen: { metrics: missing } }
    outcome:
      en: Still 1 Pod
      ko: Pod 1개 그대로
    tone: bad
    text:
      en: '**Without metrics-server, the HPA cannot read CPU usage.** It shows `<unknown>` and leaves the number of Pods as it is.'
      ko: '**metrics-server가 없으면 HPA가 CPU 사용량을 알 수 없습니다.** `<unknown>`을 표시하고 Pod 수를 그대로 둡니다.'
  - when: { note: noMetrics, chosen: { cpu: none } }
    outcome:
      en: Still 1 Pod
      ko: Pod 1개 그대로
    tone: bad
    text:
      en: '**Utilization is a percentage of the CPU request, and this Pod has none.** The HPA shows `<unknown>`, whatever `maxReplicas` allows.'
      ko: '**사용률은 CPU 요청량에 대한 비율인데, 이 Pod에는 요청량이 없습니다.** `maxReplicas`와 상관없이 HPA는 `<unknown>`을 표시합니다.'
  - when: { note: scaleCapped }
    text:
      en: '**The HPA works, but it has reached `maxReplicas`.** It adds no more Pods, even above the target.'
      ko: '**HPA는 동작하지만 `maxReplicas`에 도달했습니다.** 목표 사용률을 넘어도 더는 늘리지 않습니다.'
  - when: { note: scalesUp, equals: 3 }
    text:
      en: '**With a request, the HPA can calculate utilization.** The target is half of 200m for each Pod, so 280m needs three Pods.'
      ko: '**요청량이 있으면 HPA가 사용률을 계산할 수 있습니다.** Pod당 목표가 200m의 절반이므로 280m에는 Pod 3개가 필요합니다.'
  - when: { note: withinTarget }
    outcome:
      en: Still 1 Pod
      ko: Pod 1개 그대로
    tone: warning
    text:
      en: '**A large request makes the same load look small.** 280m is only 28% of 1000m, so one Pod is enough.'
      ko: '**요청량이 크면 같은 부하도 작아 보입니다.** 280m은 1000m의 28%에 불과하므로 Pod 1개로 충분합니다.'
real:
  en: Metrics can arrive later, and new Pods may have to wait for a new node.
  ko: 메트릭이 더 늦게 수집되거나 새 Pod가 노드 증설을 기다려야 할 때도 있습니다.
source: https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/
files:
  web.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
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
                memory: 256Mi
    ---
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata:
      name: web
    spec:
      maxReplicas: 4
      scaleTargetRef:
        apiVersion: apps/v1
        kind: Deployment
        name: web
      metrics:
      - type: Resource
        resource:
          name: cpu
          target:
            type: Utilization
            averageUtilization: 50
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
