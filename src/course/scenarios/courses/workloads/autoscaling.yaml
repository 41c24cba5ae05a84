id: autoscaling
title:
  en: Horizontal Pod autoscaling
  ko: 부하에 따른 오토스케일링
minutes: 6
domains: [cka/workloads, ckad/observability]
background: chapter-resources/autoscaler
about:
  en: Watch a HorizontalPodAutoscaler add Pods under load and remove them afterward.
  ko: HorizontalPodAutoscaler가 부하에 따라 Pod를 늘리고 줄이는 과정을 봅니다.
start:
  steps:
    - apply: metrics-server
    - apply: web
    - run: kubectl expose deployment web --port=80
    - wait: 40s
tasks:
  - id: autoscaler
    text:
      en: Create a HorizontalPodAutoscaler `web` that keeps the Deployment `web` at 50% CPU, with 1 to 4 Pods.
      ko: Deployment `web`의 CPU 사용률을 50%로 유지하도록 Pod를 1~4개로 조절하는 HorizontalPodAutoscaler `web`을 만드세요.
    exam: true
    view: application
    panel: terminal
    open: web
    hints:
      - en: Use `kubectl autoscale deployment NAME --cpu=NUMBER% --min=NUMBER --max=NUMBER`. The first measurement takes up to 15 seconds.
        ko: '`kubectl autoscale deployment NAME --cpu=NUMBER% --min=NUMBER --max=NUMBER` 형식으로 실행하세요. 첫 측정까지 최대 15초가 걸립니다.'
    check:
      - get: hpa/web
        jsonpath: '{.spec.minReplicas}–{.spec.maxReplicas}'
        equals: 1–4
        label:
          en: The autoscaler `web` allows 1 to 4 Pods
          ko: 오토스케일러 `web`이 Pod 1~4개를 허용합니다
      - get: hpa/web
        jsonpath: '{.spec.metrics[?(@.resource.name=="cpu")].resource.target.averageUtilization}'
        equals: 50
        label:
          en: Its target is 50% CPU
          ko: 목표가 CPU 50%입니다
        found:
          en: Its target is ${{ value }}%.
          ko: 목표가 ${{ value }}%입니다.
      - get: hpa/web
        jsonpath: '{.status.conditions[?(@.type=="ScalingActive")].status}'
        equals: 'True'
        label:
          en: It has measured the Pods
          ko: Pod의 사용량을 측정했습니다
        found:
          en: It has no metrics yet.
          ko: 아직 측정하지 못했습니다.
    solution:
      - run: kubectl autoscale deployment web --cpu=50% --min=1 --max=4
    after:
      en: The 50% target is relative to the Pod's CPU request, `200m`, not to the node's capacity. The controller reads the usage from metrics-server every 15 seconds, as `kubectl top pods` does.
      ko: 50%의 기준은 노드가 아니라 Pod의 request인 `200m`입니다. 컨트롤러는 `kubectl top pods`처럼 metrics-server에서 15초마다 사용량을 읽습니다.

  - id: up
    text:
      en: Apply the Pod `load` in the editor. This Pod sends requests in a loop. Wait until the autoscaler has reached its maximum.
      ko: 요청을 계속 보내는 편집기의 Pod `load`를 적용하고, 오토스케일러가 최대 개수에 이를 때까지 기다리세요.
    open: load
    check:
      - get: hpa/web
        jsonpath: '{.status.currentMetrics[0].resource.current.averageUtilization}'
        atLeast: 51
        label:
          en: The CPU usage is above the target
          ko: CPU 사용률이 목표를 넘습니다
        found:
          en: It is ${{ value }}%.
          ko: ${{ value }}%입니다.
      - get: hpa/web
        jsonpath: '{.status.desiredReplicas}'
        equals: 4
        label:
          en: The autoscaler recommends 4 Pods
          ko: 오토스케일러가 Pod 4개를 원합니다
        found:
          en: It recommends ${{ value }}.
          ko: 원하는 개수가 ${{ value }}개입니다.
      - ready: deployment/web
        jsonpath: '{.spec.replicas}'
        equals: 4
        label:
          en: '`web` has 4 ready Pods'
          ko: '`web`의 Pod 4개가 준비되었습니다'
        found:
          en: It has ${{ value }}.
          ko: ${{ value }}개입니다.
    within: 2m
    solution:
      - apply: load
    after:
      en: The new replica count is the current count × usage ÷ target, rounded up and limited by `maxReplicas`. Select the autoscaler in the diagram to see its metrics.
      ko: 새 개수는 현재 개수 × 사용률 ÷ 목표를 올림한 값이며 `maxReplicas`를 넘지 않습니다. 구성도에서 오토스케일러를 선택하면 수치를 볼 수 있습니다.

  - id: down
    text:
      en: Stop the load with `kubectl delete pod load`. Then press **Fast-forward** until 1 Pod is left.
      ko: '`kubectl delete pod load`로 부하를 끝내세요. 그다음 Pod가 1개 남을 때까지 **빨리 감기**를 누르세요.'
    show: time
    subject: Deployment/default/web
    check:
      - get: pod/load
        fails: true
        label:
          en: The Pod `load` is gone
          ko: Pod `load`가 사라졌습니다
      - get: hpa/web
        jsonpath: '{.status.desiredReplicas} ({.spec.minReplicas}–{.spec.maxReplicas})'
        equals: 1 (1–4)
        label:
          en: The autoscaler recommends 1 Pod, within its range of 1 to 4
          ko: 오토스케일러가 1~4개 중 1개를 원합니다
        found:
          en: It recommends ${{ value }}.
          ko: ${{ value }}입니다.
      - ready: deployment/web
        jsonpath: '{.spec.replicas}'
        equals: 1
        label:
          en: '`web` has 1 Pod'
          ko: '`web`의 Pod가 1개입니다'
        found:
          en: It has ${{ value }}.
          ko: ${{ value }}개입니다.
    within: 7m
    solution:
      - run: kubectl delete pod load --wait=false
    after:
      en: Scaling down took over 5 minutes. The autoscaler uses its highest recommendation from the last 300 seconds so that a brief drop in load does not remove Pods.
      ko: 줄어드는 데 5분 넘게 걸렸습니다. 부하가 잠깐 줄었다고 Pod를 없애지 않도록, 오토스케일러는 최근 300초의 권장 개수 중 가장 큰 값을 씁니다.
    result:
      show: time
      subject: Deployment/default/web
files:
  web: |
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
          annotations:
            kubarium/cpu-per-request: 400ms
        spec:
          containers:
            - name: web
              image: registry.k8s.io/hpa-example
              resources:
                requests:
                  cpu: 200m
  load: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: load
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: load
          image: busybox:1.36
          command:
            - sh
            - -c
            - while sleep 0.3; do wget -qO- web; done
