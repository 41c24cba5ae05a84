id: more-controllers
title:
  en: Init containers and sidecars
  ko: 초기화 컨테이너와 사이드카
about:
  en: How helpers run before an app, or beside it.
  ko: 앱보다 먼저, 또는 앱 옆에서 실행되는 보조 컨테이너를 알아봅니다.
chapters:
  - title: { en: Helpers in a Pod, ko: 보조 컨테이너 }
    start:
      steps:
        - apply: two-containers
        - wait: 5s
    steps:
      - id: init
        kind: do
        view: application
        inside: Pod/default/site
        yaml: true
        do:
          - apply: site
        until:
          get: pod/site
          cel: has(object.status.initContainerStatuses[0].state.running) && has(object.status.containerStatuses[0].state.waiting)
        text:
          en: '**An init container goes first.** The app waits until it has finished.'
          ko: '**초기화 컨테이너가 먼저 실행됩니다.** 앱은 그 일이 끝날 때까지 기다립니다.'
        prose:
          en: A Pod can hold helpers as well as your app. Here, `prepare` is running while `nginx` waits. We listed it under `initContainers` instead of `containers`, which makes it an **init container**. It must finish successfully before the app starts, so it is the place to download files or wait for a database.
          ko: Pod에는 앱을 돕는 컨테이너도 넣을 수 있습니다. 그림에서는 `prepare`가 실행 중이고 `nginx`는 기다립니다. `containers` 대신 `initContainers`에 적은 **초기화 컨테이너**이기 때문입니다. 이것이 성공해야 앱이 시작되므로, 파일을 내려받거나 데이터베이스를 기다리는 일에 알맞습니다.

      - id: never-ends
        kind: question
        view: application
        inside: Pod/default/export
        do:
          - wait: 60s
        observe: { get: job/export, cel: has(object.status.completionTime) }
        until: { run: kubectl get pods -l job-name=export, contains: 1/2 }
        text:
          en: What happens to a Job if a helper outlasts the work?
          ko: 작업은 끝났는데 보조 컨테이너가 실행 중이면 Job은 어떻게 될까요?
        prose:
          en: Other helpers must run beside the app. This Job’s Pod has two main containers. `work` will end soon, while `shipper`, which forwards its logs, never stops by itself.
          ko: 앱과 나란히 실행해야 하는 보조 컨테이너도 있습니다. 이 Job의 Pod에는 메인 컨테이너가 2개 있습니다. `work`는 잠시 뒤에 끝나지만, 로그를 전송하는 `shipper`는 스스로 끝나지 않습니다.
        options:
          - { value: 'false', text: { en: It waits, ko: 계속 기다림 } }
          - { value: 'true', text: { en: It completes, ko: 완료됨 } }
        after:
          en: The helper counts as a main container, so the Pod keeps running.
          ko: 보조 역할이어도 메인 컨테이너로 적었으므로 Pod가 끝나지 않습니다.
        explanation:
          en: A minute later, `work` has completed, but `shipper` keeps the Pod running. Kubernetes cannot tell that it is only a helper, so the Job would wait forever.
          ko: 1분 뒤에도 `work`만 끝나고 `shipper`는 실행 중입니다. 쿠버네티스는 어느 쪽이 보조인지 모르므로 Job은 끝없이 기다립니다.

      - id: sidecar
        kind: do
        view: application
        inside: Pod/default/export
        yaml: true
        do:
          - run: kubectl delete job export
          - wait: 5s
          - apply: with-sidecar
        until: { ready: job/export }
        text:
          en: '**A sidecar leaves with the app.** It is an init container with `restartPolicy: Always`.'
          ko: '**사이드카는 앱과 함께 끝납니다.** `restartPolicy: Always`를 적은 초기화 컨테이너입니다.'
        prose:
          en: 'We move `shipper` to `initContainers`, add `restartPolicy: Always`, and create the Job again. That makes it a **sidecar**: it starts first, runs beside the app, and is stopped when the app is done. Now both containers have ended, and the Job is complete.'
          ko: '`shipper`를 `initContainers`로 옮기고 `restartPolicy: Always`를 적어 Job을 다시 만듭니다. 이것이 **사이드카**입니다. 앱보다 먼저 시작해 나란히 실행되다가, 앱이 끝나면 중지됩니다. 이제 두 컨테이너가 모두 끝났고 Job도 완료되었습니다.'

files:
  site: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: site
    spec:
      initContainers:
        - name: prepare
          image: busybox:1.36
          command: [sleep, '10']
      containers:
        - name: nginx
          image: nginx:1.27
  two-containers: |
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: export
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: shipper
              image: busybox:1.36
              command: [sh, -c, 'trap "exit 0" TERM; sleep infinity & wait']
            - name: work
              image: busybox:1.36
              command: [sleep, '20']
  with-sidecar: |
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: export
    spec:
      template:
        spec:
          restartPolicy: Never
          initContainers:
            - name: shipper
              restartPolicy: Always
              image: busybox:1.36
              command: [sh, -c, 'trap "exit 0" TERM; sleep infinity & wait']
          containers:
            - name: work
              image: busybox:1.36
              command: [sleep, '20']
