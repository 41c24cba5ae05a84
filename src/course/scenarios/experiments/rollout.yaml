id: rollout
question:
  en: What do maxSurge and maxUnavailable change?
  ko: maxSurge와 maxUnavailable을 바꾸면 무엇이 달라질까요?
topic: deploying
search:
  en:
    - maxSurge vs maxUnavailable
    - why are there more Pods than replicas during an update
    - how many Pods are replaced at once
  ko:
    - maxSurge와 maxUnavailable의 차이
    - 업데이트 중에 Pod가 replicas보다 많아요
    - Pod는 한 번에 몇 개씩 교체되나요
    - 롤링 배포 설정
cases:
  - id: rolling
    question:
      en: How does a rolling update work?
      ko: 롤링 업데이트는 어떻게 동작할까요?
    before: { strategy: Recreate }
    search:
      en:
        - what happens when I change the image of a Deployment
        - how RollingUpdate works
        - rolling update (RollingUpdate)
        - old and new versions run at the same time
      ko:
        - 롤링 업데이트는 어떻게 동작하나요
        - Deployment의 이미지를 바꾸면 어떻게 되나요
        - 구버전과 신버전이 동시에 실행돼요
  - id: recreate
    question:
      en: How do RollingUpdate and Recreate differ?
      ko: RollingUpdate와 Recreate는 어떻게 다를까요?
    values: { strategy: Recreate }
    search:
      en:
        - difference between RollingUpdate and Recreate
        - which deployment strategy should I use
        - does Recreate cause downtime
      ko:
        - RollingUpdate와 Recreate의 차이
        - 배포 전략 비교
        - Recreate는 다운타임이 있나요
  - id: faster
    question:
      en: How do I speed up a rollout?
      ko: 롤아웃 속도를 높이려면 어떻게 할까요?
    values: { surge: 4 }
    search:
      en:
        - why is my rollout so slow
        - how do I speed up a deployment
      ko:
        - 롤아웃이 너무 느려요
        - 배포 속도를 높이는 방법
  - id: both-zero
    question:
      en: Can maxSurge and maxUnavailable both be 0?
      ko: maxSurge와 maxUnavailable이 모두 0이어도 될까요?
    values: { surge: 0 }
    search:
      en:
        - may not be 0 when maxSurge is 0
lead:
  en: Four Pods get a new image, and each needs about three seconds to become ready. Each column shows the Pods after one change.
  ko: Pod 4개의 이미지를 바꿉니다. 새 Pod는 준비되기까지 3초쯤 걸립니다. 그림의 각 열은 변화가 한 번 일어난 뒤의 Pod입니다.
background: chapter-updates/surge
start:
  cluster: small
  steps:
    - apply: old.yaml
    # With the new image on the node, only the limits decide how long the rollout takes.
    - run: kubectl run pull --image=nginx:1.28 --restart=Never -- true
    - wait: 20s
    - run: kubectl delete pod pull
controls:
  - id: strategy
    sets: file
    file: web.yaml
    path: spec.strategy.type
    heading: ${{ strategy }}
    values:
      - { name: RollingUpdate, to: rolling.yaml }
      - { name: Recreate, to: recreate.yaml }
  - id: surge
    file: web.yaml
    path: spec.strategy.rollingUpdate.maxSurge
    values: [0, 1, 2, 4]
    default: 1
  - id: unavailable
    file: web.yaml
    path: spec.strategy.rollingUpdate.maxUnavailable
    values: [0, 1, 2]
action:
  label: { en: Roll out, ko: 롤아웃 }
  steps:
    - run: kubectl apply -f web.yaml
      mayFail: true
duration: 22s
measure:
  picture: seconds
  text:
    en: Done in ${{ value }} s
    ko: ${{ value }}초 만에 완료
picture:
  scene: rollout
  select: Deployment/default/web
sentences:
  - when: { picture: lastBeat, equals: none }
    outcome:
      en: Rejected
      ko: 거부됨
    tone: bad
    text:
      en: '**The API server rejects these limits.** If no Pod can be added or removed, the rollout cannot start.'
      ko: '**API 서버가 이 설정을 거부합니다.** Pod를 늘릴 수도 줄일 수도 없으면 롤아웃을 시작할 수 없습니다.'
  - when: { picture: fewestReady, atMost: 0, chosen: { strategy: Recreate } }
    outcome:
      en: Done in ${{ value }} s, with downtime
      ko: '${{ value }}초, 서비스 중단 있음'
    tone: bad
    text:
      en: '**Recreate stops every old Pod first, so the application is down for a while.** The versions never overlap, and the two limits do not apply.'
      ko: '**Recreate는 이전 Pod를 모두 종료한 뒤 시작하므로 서비스가 잠시 중단됩니다.** 두 버전이 겹치지 않으며 두 한도는 적용되지 않습니다.'
  - when: { picture: fewestReady, atLeast: 4 }
    tone: good
    text:
      en: '**Four Pods stay ready throughout.** An old Pod stops only after a new one is ready. A higher maxSurge is faster, but needs room for more Pods.'
      ko: '**준비된 Pod가 항상 4개 이상입니다.** 새 Pod가 준비되어야 이전 Pod가 종료됩니다. maxSurge가 클수록 빠르지만 자리가 더 필요합니다.'
  - when: { picture: mostPods, atMost: 4 }
    tone: neutral
    text:
      en: '**With maxSurge at 0, an old Pod is told to stop first, so fewer are ready.** Terminating Pods do not count toward the limit, but still need room until they exit.'
      ko: '**maxSurge가 0이면 이전 Pod의 종료부터 시작하므로 준비된 Pod가 줄어듭니다.** 종료 중인 Pod는 한도에 포함되지 않지만 끝날 때까지 자리를 차지합니다.'
  - when: { picture: fewestReady, atMost: 3 }
    tone: neutral
    text:
      en: '**More Pods are replaced at once, but fewer than four are ready at times.** maxSurge sets the upper line, and maxUnavailable the lower one.'
      ko: '**한 번에 더 많이 교체하지만 준비된 Pod가 4개보다 적을 때가 있습니다.** 위쪽 선은 maxSurge가, 아래쪽 선은 maxUnavailable이 정합니다.'
real:
  en: Both limits default to 25%, and slow image pulls or startups can make each step take minutes.
  ko: 두 한도의 기본값은 25%이며, 이미지 다운로드나 시작이 느리면 단계마다 몇 분씩 걸릴 수 있습니다.
source: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#strategy
files:
  rolling.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 4
      strategy:
        type: RollingUpdate
        rollingUpdate:
          maxSurge: 1
          maxUnavailable: 0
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
            image: nginx:1.28
            readinessProbe:
              httpGet:
                path: /
                port: 80
              initialDelaySeconds: 3
              periodSeconds: 1
  recreate.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 4
      strategy:
        type: Recreate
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
            image: nginx:1.28
            readinessProbe:
              httpGet:
                path: /
                port: 80
              initialDelaySeconds: 3
              periodSeconds: 1
  old.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 4
      strategy:
        type: RollingUpdate
        rollingUpdate:
          maxSurge: 1
          maxUnavailable: 0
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
              initialDelaySeconds: 3
              periodSeconds: 1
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
