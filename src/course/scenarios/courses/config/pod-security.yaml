id: pod-security
title:
  en: Pod Security levels
  ko: Pod 보안 수준
minutes: 4
domains: [ckad/configuration, cka/architecture]
background: chapter-security/pod-security
about:
  en: Enforce a Pod Security level and see how it affects privileged Pods.
  ko: Pod 보안 수준을 적용하고, 특권 Pod에 어떤 영향이 있는지 봅니다.
start:
  steps:
    - apply: web
    - wait: 5s
tasks:
  - id: enforce
    text:
      en: Make the namespace `default` enforce the Pod Security level `baseline`, which forbids privileged containers.
      ko: 네임스페이스 `default`에 특권 컨테이너를 금지하는 Pod 보안 수준 `baseline`을 강제하세요.
    exam: true
    view: application
    panel: terminal
    question:
      text:
        en: What happens to the privileged `web` Pod?
        ko: 실행 중인 `web`의 특권 Pod는 어떻게 될까요?
      observe:
        get: pods
        labels:
          app: web
        cel: ok
      options:
        - value: 'true'
          text:
            en: It keeps running
            ko: 계속 실행됩니다
        - value: 'false'
          text:
            en: It is evicted
            ko: 축출됩니다
    hints:
      - en: Set the label `pod-security.kubernetes.io/enforce` on the namespace.
        ko: 네임스페이스에 `pod-security.kubernetes.io/enforce` 레이블을 붙이세요.
    check:
      - get: namespace/default
        cel: object.metadata.labels[?'pod-security.kubernetes.io/enforce'].orValue('privileged')
        equals: baseline
        label:
          en: '`default` enforces the level `baseline`'
          ko: '`default`에 `baseline` 수준이 강제됩니다'
        found:
          en: It enforces `${{ value }}`.
          ko: 강제되는 수준은 `${{ value }}`입니다.
    for: 2s
    solution:
      - run: kubectl label namespace default pod-security.kubernetes.io/enforce=baseline --overwrite
    after:
      en: Admission control checks API requests, not running Pods. An existing Pod that violates the level causes only a warning, but its replacement would be rejected.
      ko: 어드미션은 실행 중인 Pod가 아니라 요청을 검사합니다. 기존 Pod의 위반은 경고에 그치고, Pod를 새로 만들 때 문제가 됩니다.

  - id: comply
    text:
      en: Scale the Deployment `web` to 3 ready Pods while `default` enforces `baseline`.
      ko: '`default`에 `baseline`이 강제된 상태에서 Deployment `web`의 Pod 3개가 준비되게 하세요.'
    exam: true
    open: web
    hints:
      - en: After scaling, read `kubectl describe replicaset`. nginx needs no privileges.
        ko: 레플리카를 늘린 뒤 `kubectl describe replicaset`을 읽어 보세요. nginx에는 특권이 필요 없습니다.
    check:
      - ready: deployment/web
        jsonpath: '{.spec.replicas}'
        atLeast: 3
        label:
          en: '`web` has 3 ready Pods'
          ko: '`web`의 Pod 3개가 준비되었습니다'
        found:
          en: It is scaled to only ${{ value }}.
          ko: 원하는 개수가 ${{ value }}개뿐입니다.
      - get: namespace/default
        cel: object.metadata.labels[?'pod-security.kubernetes.io/enforce'].orValue('privileged')
        equals: baseline
        label:
          en: '`default` enforces the level `baseline`'
          ko: '`default`에 `baseline` 수준이 강제됩니다'
        found:
          en: It enforces `${{ value }}`.
          ko: 강제되는 수준은 `${{ value }}`입니다.
      - get: deployment/web
        cel: object.spec.template.spec.containers.all(c, !c.?securityContext.privileged.orValue(false))
        spoiler: true
        label:
          en: The Pods meet this level
          ko: Pod가 이 수준을 지킵니다
        found:
          en: The template has a privileged container.
          ko: 템플릿에 특권 컨테이너가 있습니다.
    solution:
      - run: kubectl patch deployment web -p '{"spec":{"replicas":3,"template":{"spec":{"containers":[{"name":"nginx","securityContext":{"privileged":false}}]}}}}'
    after:
      en: '`enforce` applies to Pods only. A Deployment that violates the level is accepted, but its ReplicaSet cannot create any Pods.'
      ko: '`enforce`는 Pod에만 적용됩니다. 수준을 위반한 Deployment도 저장은 되고, 그 ReplicaSet의 Pod 생성 요청이 거부됩니다.'
    result:
      view: application
      focus: [Deployment/default/web]
files:
  web: |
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
            - name: nginx
              image: nginx:1.27
              securityContext:
                privileged: true
