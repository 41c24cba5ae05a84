id: controllers
title:
  en: How controllers create Pods
  ko: Pod를 만드는 컨트롤러
minutes: 5
domains: [kcna/fundamentals, cka/workloads, ckad/deployment]
background: chapter-controllers/count
about:
  en: A Deployment creates ReplicaSets, which create and replace Pods.
  ko: Deployment가 ReplicaSet을 만들고, ReplicaSet이 Pod를 만들고 교체합니다.
start:
  pace: story
tasks:
  - id: apply
    text:
      en: The file in the editor asks for three Pods, but it creates only one object, the Deployment `web`. Press **Apply**, and read below the map which controller acts at each step.
      ko: 편집기의 파일은 Pod 3개를 요청하지만, 직접 만드는 오브젝트는 Deployment `web` 하나뿐입니다. **적용**을 누르고, 단계마다 어느 컨트롤러가 움직이는지 지도 아래에서 읽어 보세요.
    open: deployment
    select: Deployment/default/web
    check:
      - ready: deployment/web
        jsonpath: '{.spec.replicas} × {.spec.template.spec.containers[0].image}'
        equals: 3 × nginx:1.27
        label:
          en: The Deployment `web` has 3 ready Pods running `nginx:1.27`
          ko: Deployment `web`의 `nginx:1.27` Pod 3개가 준비되었습니다
    solution:
      - apply: deployment
    after:
      en: You wrote one object. The Deployment controller created a ReplicaSet, and the ReplicaSet controller created the Pods.
      ko: 직접 만든 오브젝트는 하나입니다. Deployment 컨트롤러가 ReplicaSet을 만들었고, ReplicaSet 컨트롤러가 Pod를 만들었습니다.

  - id: replace
    text:
      en: "Delete one of the Deployment's Pods: `kubectl delete pod ${{ pod }}`"
      ko: 'Pod 하나를 삭제하세요: `kubectl delete pod ${{ pod }}`'
    panel: terminal
    let:
      pod:
        get: pods
        labels:
          app: web
        jsonpath: '{.items[0].metadata.name}'
      names:
        get: pods
        labels:
          app: web
    question:
      text:
        en: How many Pods will there be afterward?
        ko: 그 뒤에 Pod는 몇 개가 될까요?
      observe:
        get: pods
        labels:
          app: web
        cel: items.size()
      options:
        - value: '2'
        - value: '3'
        - value: '4'
    check:
      - get: pods
        labels:
          app: web
        cel: vars.names.split(' ').exists(n, !(n in output.split(' ')))
        label:
          en: One of the Pods is gone
          ko: Pod 하나가 사라졌습니다
        found:
          en: No Pod has been deleted.
          ko: 아직 모두 있습니다.
      - ready: deployment/web
        jsonpath: '{.spec.replicas}'
        same: true
        label:
          en: The Deployment is ready, with `replicas` unchanged
          ko: '`replicas`는 그대로이고 Deployment가 준비되었습니다'
    for: 1s
    solution:
      - run: kubectl delete pod ${{ pod }} --wait=false
    after:
      en: There was one Pod fewer than desired, so the ReplicaSet controller created another with a new name.
      ko: 원하는 개수보다 1개가 모자라자 ReplicaSet 컨트롤러가 새 이름의 Pod를 하나 만들었습니다.

  - id: scale
    text:
      en: 'Scale to 5 Pods: `kubectl scale deployment web --replicas=5`'
      ko: 'Pod를 5개로 늘리세요: `kubectl scale deployment web --replicas=5`'
    check:
      - ready: deployment/web
        jsonpath: '{.spec.replicas}'
        equals: 5
        label:
          en: '`web` has 5 ready Pods'
          ko: '`web`의 Pod 5개가 준비되었습니다'
        found:
          en: It is scaled to ${{ value }}.
          ko: 원하는 개수가 ${{ value }}개입니다.
    solution:
      - run: kubectl scale deployment web --replicas=5
    after:
      en: Only one number in the Deployment changed. The controllers did the rest.
      ko: Deployment에서 숫자 하나만 바꿨습니다. 나머지는 컨트롤러가 처리했습니다.

  - id: rollout
    text:
      en: 'Change the image: `kubectl set image deployment/web web=nginx:1.28`'
      ko: '이미지를 바꾸세요: `kubectl set image deployment/web web=nginx:1.28`'
    check:
      - get: deployment/web
        jsonpath: '{.spec.template.spec.containers[0].image}'
        matches: (^|/)nginx:1\.28($|[.-])
        label:
          en: The template uses the image `nginx:1.28`
          ko: 템플릿의 이미지가 `nginx:1.28`입니다
      - ready: deployment/web
        label:
          en: The rollout is complete
          ko: 롤아웃이 끝났습니다
    solution:
      - run: kubectl set image deployment/web web=nginx:1.28
    after:
      en: A second ReplicaSet grew while the first one shrank, so some Pods were always ready. The old ReplicaSet is kept at zero replicas so that you can run `kubectl rollout undo`.
      ko: 새 ReplicaSet이 늘어나는 동안 이전 ReplicaSet이 줄어들어, 준비된 Pod가 항상 있었습니다. 이전 ReplicaSet은 `kubectl rollout undo`를 위해 빈 채로 남습니다.
    result:
      scene: rollout
      select: Deployment/default/web
