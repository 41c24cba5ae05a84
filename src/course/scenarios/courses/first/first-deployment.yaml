id: first-deployment
title:
  en: A Deployment keeps Pods running
  ko: Pod를 지키는 Deployment
minutes: 4
domains:
  - kcna/fundamentals
captions: state
background: chapter-why/desired-state
about:
  en: Scale to three Pods, then delete one and see what happens.
  ko: Pod를 3개로 늘린 뒤, 하나를 지우면 어떻게 되는지 봅니다.
tasks:
  - id: apply
    text:
      en: 'A **Deployment** creates Pods for you and keeps them running. In this file, `template` is the Pod from the last lesson, and **replicas** is how many copies you want. The next lesson explains the `app: web` lines. Press **Apply**.'
      ko: '**Deployment**는 Pod를 대신 만들고 계속 실행되도록 지켜 줍니다. 파일의 `template`은 지난 수업의 Pod이고, **replicas**는 그 Pod를 몇 개 실행할지를 뜻합니다. `app: web`은 다음 수업에서 설명합니다. **적용**을 누르세요.'
    view: cluster
    open: web
    check:
      - get: deployment/web
        cel: 'has(object.status.readyReplicas) ? object.status.readyReplicas : 0'
        atLeast: 1
        label:
          en: The Deployment `web` has a running Pod
          ko: Deployment `web`의 Pod가 실행 중입니다
        found:
          en: 'Running: ${{ value }}.'
          ko: ${{ value }}개가 실행 중입니다.
    solution:
      - apply: web
    after:
      en: A Pod is running again, and its name has a random suffix. You did not create this Pod. The Deployment did, because its file asks for one.
      ko: Pod가 다시 실행되었고 이름 끝에 무작위 글자가 붙었습니다. 파일에 1개라고 적었기 때문에 Deployment가 대신 만든 Pod입니다.

  - id: scale
    text:
      en: 'With Docker, you would start two more containers. Here you declare the result that you want. On line 6, change `replicas: 1` to `replicas: 3`, press **Apply**, and watch the nodes.'
      ko: 'Docker라면 컨테이너를 2개 더 띄우겠지만, 여기서는 원하는 결과만 적습니다. 6번째 줄의 `replicas: 1`을 `replicas: 3`으로 고친 뒤 **적용**을 누르고 노드를 지켜보세요.'
    line: 6
    check:
      - get: deployment/web
        jsonpath: '{.spec.replicas}'
        equals: 3
        label:
          en: The Deployment asks for 3 Pods
          ko: Deployment가 원하는 Pod가 3개입니다
        found:
          en: It asks for ${{ value }}.
          ko: ${{ value }}개입니다.
      - get: deployment/web
        cel: 'has(object.status.readyReplicas) ? object.status.readyReplicas : 0'
        equals: 3
        label:
          en: 3 Pods are running
          ko: Pod 3개가 실행 중입니다
        found:
          en: 'Running: ${{ value }}.'
          ko: ${{ value }}개가 실행 중입니다.
    solution:
      - run: kubectl scale deployment web --replicas=3
    after:
      en: The cluster saw that you wanted three Pods but had only one, so it created two more and spread them across the nodes. It repeats this check continuously.
      ko: 원하는 것은 3개인데 1개뿐이므로, 클러스터가 2개를 더 만들어 노드에 고루 나누었습니다. 클러스터는 이 비교를 쉬지 않고 계속합니다.

  - id: replace
    text:
      en: 'Delete one of the three Pods, and watch the names on the nodes: `kubectl delete pod ${{ pod }}`'
      ko: '셋 중 하나를 삭제하고 노드에 있는 Pod의 이름을 지켜보세요: `kubectl delete pod ${{ pod }}`'
    let:
      pod:
        get: pods
        labels:
          app: web
        cel: items.filter(p, !has(p.metadata.deletionTimestamp))[0].metadata.name
    view: cluster
    question:
      text:
        en: How many Pods will there be?
        ko: Pod는 몇 개가 될까요?
      observe:
        get: deployment/web
        cel: 'has(object.status.readyReplicas) ? object.status.readyReplicas : 0'
      options:
        - value: '2'
        - value: '3'
    check:
      - get: pods
        labels:
          app: web
        same: false
        label:
          en: One of the Pods was deleted
          ko: Pod 하나를 삭제했습니다
        found:
          en: No Pod was deleted.
          ko: 아직 하지 않았습니다.
      - get: deployment/web
        jsonpath: '{.metadata.uid}{.metadata.generation}'
        same: true
        label:
          en: The Deployment is unchanged
          ko: Deployment는 건드리지 않았습니다
        found:
          en: It has changed. Press Undo.
          ko: Deployment가 바뀌었습니다. 되돌리기를 누르세요.
      - ready: pods
        labels:
          app: web
        label:
          en: All Pods are running
          ko: 모든 Pod가 실행 중입니다
    for: 2s
    solution:
      - run: kubectl delete pod ${{ pod }} --wait=false
    after:
      en: The Deployment replaced the deleted Pod immediately. The new Pod has a different name and IP address, so how can a client find it? The next lesson shows how.
      ko: Deployment가 곧바로 빈자리를 채웠습니다. 그런데 새 Pod는 이름도 IP 주소도 다릅니다. 그러면 어디로 접속해야 할까요? 다음 수업에서 알아봅니다.
    result:
      view: application
      focus: [Deployment/default/web]
      light: [Deployment/default/web]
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
