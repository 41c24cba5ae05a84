id: rollout
title:
  en: A rolling update at full capacity
  ko: 용량을 유지하는 롤링 업데이트
minutes: 4
domains: [ckad/deployment, cka/workloads]
background: chapter-updates/surge
about:
  en: Configure a rollout so that a new Pod is ready before each old one is removed.
  ko: 새 Pod가 준비된 뒤에만 이전 Pod를 내리도록 롤아웃을 설정합니다.
start:
  steps:
    - apply: web
    - wait: 9s
tasks:
  - id: strategy
    text:
      en: Configure the Deployment `web` so that a rollout always keeps its 4 Pods available and adds at most 1 extra Pod.
      ko: 롤아웃 중에도 Pod 4개가 항상 사용 가능하고 추가 Pod는 최대 1개가 되도록 Deployment `web`을 설정하세요.
    exam: true
    view: application
    panel: terminal
    open: web
    question:
      text:
        en: How many Pods will this change replace?
        ko: 이 변경으로 Pod가 몇 개나 교체될까요?
      observe:
        get: replicasets
        labels:
          app: web
        cel: items.size() > 1
      options:
        - value: 'false'
          text:
            en: None
            ko: 하나도 없음
        - value: 'true'
          text:
            en: All of them
            ko: 전부
    hints:
      - en: '`maxUnavailable` is how many Pods can be unavailable, and `maxSurge` is how many extra Pods can be created.'
        ko: '`maxUnavailable`은 모자라도 되는 수, `maxSurge`는 더 있어도 되는 수입니다.'
      - en: Both are under `strategy` in the editor. Replace the percentages with numbers of Pods, and press **Apply**.
        ko: 두 필드는 편집기의 `strategy` 아래에 있습니다. 백분율을 Pod 개수로 바꾸고 **적용**을 누르세요.
    check:
      - get: deployment/web
        jsonpath: '{.spec.strategy.rollingUpdate.maxUnavailable}'
        percent:
          of: 4
          round: down
        equals: 0
        label:
          en: No Pod can be unavailable during a rollout
          ko: 롤아웃 중에 모자라는 Pod가 없습니다
        found:
          en: Up to ${{ value }} can be unavailable.
          ko: ${{ value }}개까지 모자랄 수 있습니다.
      - get: deployment/web
        jsonpath: '{.spec.strategy.rollingUpdate.maxSurge}'
        percent:
          of: 4
          round: up
        equals: 1
        label:
          en: A rollout adds 1 extra Pod at a time
          ko: 롤아웃은 Pod를 한 번에 1개만 추가합니다
        found:
          en: It may add ${{ value }}.
          ko: 추가할 수 있는 Pod가 ${{ value }}개입니다.
      - ready: deployment/web
        jsonpath: '{.spec.replicas}'
        equals: 4
        label:
          en: '`web` has 4 ready Pods'
          ko: '`web`의 Pod 4개가 준비되었습니다'
        found:
          en: It is scaled to ${{ value }}.
          ko: 원하는 개수가 ${{ value }}개입니다.
    solution:
      - run: kubectl patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":0,"maxSurge":1}}}}'
    after:
      en: Only a change to `spec.template` starts a rollout. The strategy applies to the next rollout.
      ko: 롤아웃은 `spec.template` 아래가 바뀔 때만 시작됩니다. 전략은 다음 롤아웃부터 적용됩니다.

  - id: update
    text:
      en: Update the Deployment `web` to `nginx:1.28`, and wait until all Pods are replaced.
      ko: Deployment `web`을 `nginx:1.28`로 업데이트하고 모든 Pod가 교체될 때까지 기다리세요.
    exam: true
    show: time
    subject: Deployment/default/web
    hints:
      - en: Use `kubectl set image deployment/web CONTAINER=IMAGE`. The container is called `nginx`.
        ko: '`kubectl set image deployment/web CONTAINER=IMAGE` 형식으로 실행하세요. 컨테이너의 이름은 `nginx`입니다.'
    check:
      - get: deployment/web
        jsonpath: '{.spec.template.spec.containers[0].image}'
        matches: (^|/)nginx:1\.28($|[.-])
        label:
          en: The template uses the image `nginx:1.28`
          ko: 템플릿의 이미지가 `nginx:1.28`입니다
      - ready: deployment/web
        same: true
        label:
          en: All Pods of the same Deployment are up to date and ready
          ko: 같은 Deployment의 Pod가 모두 템플릿대로 준비되어 있습니다
    solution:
      - run: kubectl set image deployment/web nginx=nginx:1.28
    after:
      en: The controller added one Pod, waited for its readiness probe to pass, and removed an old Pod. It did this four times. Without a probe, a Pod counts as ready as soon as it starts.
      ko: 컨트롤러는 Pod 하나를 추가하고, readiness 프로브를 기다린 뒤, 이전 Pod 하나를 지우기를 4번 반복했습니다. 프로브가 없으면 시작하자마자 준비된 것으로 봅니다.
    result:
      scene: rollout
      select: Deployment/default/web
files:
  web: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 4
      strategy:
        rollingUpdate:
          maxUnavailable: 50%
          maxSurge: 50%
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
            - name: nginx
              image: nginx:1.27
              readinessProbe:
                httpGet:
                  path: /
                  port: 80
                initialDelaySeconds: 2
                periodSeconds: 2
