id: my-lecture
title: { en: A first Deployment, ko: 첫 Deployment }
chapters:
  - title: Deployment
    steps:
      - id: start
        kind: title
        text: { en: A first Deployment, ko: 첫 Deployment }
        notes:
          en: Only you see these notes.
          ko: 이 노트는 발표자에게만 보입니다.
      - id: create
        kind: do
        do:
          - run: kubectl create deployment web --image=nginx:1.27 --replicas=3
        until: { ready: deployment/web }
        text: { en: We ask for three Pods., ko: Pod 3개를 요청합니다. }
        hops: [hop: request, hop: create]
        after: { en: They are running., ko: 모두 실행 중입니다. }
      - id: delete
        kind: question
        view: objects
        text:
          en: We delete all Pods. How many are there 10 s later?
          ko: Pod를 모두 지우면 10초 뒤에는 몇 개일까요?
        do:
          - run: kubectl delete pods --all --wait=false
          - wait: 10s
        observe: { get: pods, cel: items.size() }
        options: [value: 0, value: 3]
