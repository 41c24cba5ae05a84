id: three-pods
title:
  en: Three Pods behind a Service
  ko: Service 뒤의 Pod 3개
minutes: 2
domains: [ckad/deployment]
start:
  steps:
    - run: kubectl create deployment web --image=nginx:1.27
    - run: kubectl expose deployment web --port=80
    - wait: 5s
tasks:
  - id: scale
    text:
      en: Run **3** Pods of `web`.
      ko: '`web`의 Pod를 **3개**로 늘리세요.'
    panel: terminal
    question:
      text:
        en: How many ReplicaSets will there be?
        ko: ReplicaSet은 몇 개가 될까요?
      observe:
        get: replicasets
        cel: items.size()
      options:
        - value: 1
        - value: 3
    hints:
      - '`kubectl scale --help`'
    check:
      - ready: deployment/web
        jsonpath: '{.spec.replicas}'
        equals: 3
    solution:
      - run: kubectl scale deployment web --replicas=3
    after:
      en: Scaling changes only a number in the ReplicaSet.
      ko: 스케일링은 ReplicaSet의 숫자만 바꿉니다.
