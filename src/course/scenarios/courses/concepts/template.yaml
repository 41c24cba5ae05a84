id: template
title:
  en: A Pod from a manifest
  ko: 매니페스트로 만드는 Pod
minutes: 3
domains: [kcna/fundamentals, ckad/design]
background: chapter-pods/manifest
about:
  en: Follow a new Pod through the API server, etcd, the scheduler, and the kubelet.
  ko: 요청 하나가 API 서버, etcd, 스케줄러, kubelet을 차례로 거칩니다.
start:
  cluster: default
  pace: story
tasks:
  - id: apply
    text:
      en: The editor contains the manifest for the Pod `ubuntu`. Press **Apply**.
      ko: 편집기에 Pod `ubuntu`의 매니페스트가 있습니다. **적용**을 누르세요.
    open: ubuntu
    select: Pod/default/ubuntu
    question:
      text:
        en: Where will the Pod run?
        ko: Pod는 어디에서 실행될까요?
      observe:
        get: pod/ubuntu
        cel: object.spec.nodeName.startsWith('worker')
      options:
        - value: 'false'
          text:
            en: On the control plane, which received it
            ko: 요청을 받은 컨트롤 플레인
        - value: 'true'
          text:
            en: On a worker
            ko: 워커
    check:
      - get: pod/ubuntu
        jsonpath: '{.spec.containers[0].image}'
        matches: (^|/)ubuntu(:|$)
        label:
          en: The Pod `ubuntu` uses the image `ubuntu`
          ko: Pod `ubuntu`의 이미지가 `ubuntu`입니다
      - get: pod/ubuntu
        jsonpath: '{.status.containerStatuses[0].containerID}'
        label:
          en: Its container has been started
          ko: 컨테이너가 시작되었습니다
        found:
          en: It has not started.
          ko: 아직 시작되지 않았습니다.
    solution:
      - apply: ubuntu
    after:
      en: The API server stored the Pod in etcd, the scheduler chose a node, and that node's kubelet started the container. Ordinary Pods do not run on the control plane. If workers tie for the best score, any of them may win.
      ko: API 서버가 Pod를 etcd에 저장하고, 스케줄러가 노드를 고르고, 그 노드의 kubelet이 컨테이너를 시작했습니다. 컨트롤 플레인에는 일반 Pod를 배정하지 않으며, 최고점인 워커가 여럿이면 어느 쪽이든 뽑힐 수 있습니다.

  - id: ends
    text:
      en: Watch the Pod `ubuntu` until it has been restarted twice.
      ko: Pod `ubuntu`가 두 번 재시작될 때까지 지켜보세요.
    warnings:
      - when:
          get: pod/ubuntu
          jsonpath: '{.spec.containers[0].command}'
        text:
          en: This Pod already has a `command`. To see what happens without one, choose **Reset this task** in the task's **⋯** menu.
          ko: 이 Pod에는 이미 `command`가 있습니다. 없을 때 어떻게 되는지 보려면 과제의 **⋯** 메뉴에서 **과제 초기화**를 고르세요.
    check:
      - get: pod/ubuntu
        jsonpath: '{.status.containerStatuses[0].restartCount}'
        atLeast: 2
        label:
          en: The container has been restarted twice
          ko: 컨테이너가 2번 재시작되었습니다
        found:
          en: 'Restarts so far: ${{ value }}.'
          ko: 지금까지 ${{ value }}번입니다.
    after:
      en: The image has no long-running command, so its shell exits immediately. The kubelet restarts the container right away the first time, then after 10 seconds, 20 seconds, and so on, up to 5 minutes.
      ko: 이 이미지에는 계속 실행되는 명령이 없어서 셸이 바로 종료됩니다. kubelet은 처음에는 즉시, 그다음부터는 10초, 20초 … 최대 5분 간격으로 재시작합니다.

  - id: awake
    text:
      en: The editor now shows the Pod `ubuntu-awake`, which has a `command`. Apply the file.
      ko: 이번에는 편집기에 `command`가 있는 Pod `ubuntu-awake`가 있습니다. 적용하세요.
    open: ubuntu-awake
    select: Pod/default/ubuntu-awake
    check:
      - get: pod/ubuntu-awake
        cel: object.spec.containers.map(c, ([c.image] + c.?command.orValue([]) + c.?args.orValue([])).join(' '))[0]
        matches: (^|/)ubuntu\S* .*sleep infinity
        label:
          en: '`ubuntu-awake` runs `sleep infinity` in the image `ubuntu`'
          ko: '`ubuntu-awake`가 `ubuntu` 이미지에서 `sleep infinity`를 실행합니다'
        found:
          en: It has `${{ value }}`.
          ko: '`${{ value }}`입니다.'
      - ready: pod/ubuntu-awake
        label:
          en: The Pod is ready
          ko: Pod가 준비되었습니다
    for: 2s
    solution:
      - apply: ubuntu-awake
    after:
      en: '`sleep infinity` never exits, so the Pod stays Running. A container lives exactly as long as its main process.'
      ko: '`sleep infinity`는 종료되지 않으므로 Pod가 Running 상태를 유지합니다. 컨테이너는 메인 프로세스가 실행되는 동안에만 살아 있습니다.'
    result:
      view: application
files:
  ubuntu-awake: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: ubuntu-awake
    spec:
      containers:
        - name: ubuntu
          image: ubuntu:20.04
          command:
            - sleep
            - infinity
