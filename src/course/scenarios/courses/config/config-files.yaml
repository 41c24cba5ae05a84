id: config-files
title:
  en: Mount a ConfigMap as files
  ko: 파일로 쓰는 ConfigMap
minutes: 4
domains: [ckad/configuration, cka/workloads]
background: chapter-config/files
about:
  en: Mount a ConfigMap as a volume and see how changes reach a running Pod.
  ko: ConfigMap을 볼륨으로 마운트하고, 바뀐 내용이 실행 중인 Pod에 반영되는 과정을 봅니다.
start:
  steps:
    - run: kubectl create configmap page --from-literal=index.html=Open
    - apply: web
    - run: kubectl expose deployment web --port=80
    - run: kubectl run client --image=nicolaka/netshoot -- sleep infinity
    - wait: 6s
tasks:
  - id: mount
    text:
      en: nginx serves files from `/usr/share/nginx/html`. Mount the ConfigMap `page` there in the Deployment `web`. The manifest is in the editor.
      ko: nginx는 `/usr/share/nginx/html` 폴더를 서비스합니다. Deployment `web`의 이 위치에 ConfigMap `page`를 마운트하세요. 매니페스트는 편집기에 있습니다.
    exam: true
    view: application
    panel: terminal
    open: web
    hints:
      - en: The volume is already declared. The container still needs `volumeMounts` with `name` and `mountPath`.
        ko: 볼륨은 이미 선언되어 있습니다. 컨테이너에 `name`과 `mountPath`가 있는 `volumeMounts`를 추가하세요.
    check:
      - ready: deployment/web
        cel: object.spec.template.spec.containers[0].?volumeMounts.orValue([]).exists(m, m.mountPath.matches('^/usr/share/nginx/html/?$') && object.spec.template.spec.volumes.exists(v, v.name == m.name && v.?configMap.name.orValue('') == 'page'))
        label:
          en: '`web` is ready, with `page` mounted at that path'
          ko: '`page`가 그 폴더에 마운트되고 `web`이 준비되었습니다'
        found:
          en: The container has no such mount.
          ko: 컨테이너에 그런 마운트가 없습니다.
      - request: http://web
        from: client
        equals: Open
        label:
          en: "`web` serves the ConfigMap's page, `Open`"
          ko: '`web`이 ConfigMap의 페이지 `Open`을 응답합니다'
        found:
          en: It serves a different page.
          ko: 다른 페이지를 응답합니다.
    solution:
      - run: kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","volumeMounts":[{"name":"page","mountPath":"/usr/share/nginx/html"}]}]}}}}'
    after:
      en: Each key became a file. The mount hides everything that the image had in this directory.
      ko: 키마다 파일이 하나씩 생겼습니다. 이미지의 이 폴더에 있던 파일은 마운트에 모두 가려집니다.

  - id: update
    text:
      en: Change `index.html` in the ConfigMap to `Closed`, and wait until `kubectl exec client -- curl -s web` shows the new text. This can take over a minute.
      ko: ConfigMap의 `index.html`을 `Closed`로 바꾸고 `kubectl exec client -- curl -s web`에 반영될 때까지 기다리세요. 1분 넘게 걸릴 수 있습니다.
    question:
      text:
        en: How many restarts will it take?
        ko: 재시작은 몇 번 필요할까요?
      observe:
        get: pods
        labels:
          app: web
        jsonpath: '{.items[0].status.containerStatuses[0].restartCount}'
      options:
        - value: '0'
        - value: '1'
    show: time
    subject: Deployment/default/web
    hints:
      - en: Use `kubectl edit configmap page`. **Fast-forward** shortens the wait.
        ko: '`kubectl edit configmap page`를 쓰세요. **빨리 감기**로 기다리는 시간을 줄일 수 있습니다.'
    check:
      - get: configmap/page
        cel: object.data['index.html'].trim()
        equals: Closed
        label:
          en: '`index.html` in the ConfigMap is `Closed`'
          ko: ConfigMap의 `index.html`이 `Closed`입니다
      - request: http://web
        from: client
        equals: Closed
        label:
          en: '`web` serves `Closed`'
          ko: '`web`이 `Closed`를 응답합니다'
        found:
          en: It still serves `${{ value }}`.
          ko: 아직 `${{ value }}`입니다.
    within: 2m
    solution:
      - run: kubectl patch configmap page -p '{"data":{"index.html":"Closed"}}'
    after:
      en: The kubelet updates mounted files the next time it syncs the Pod. Environment variables and `subPath` mounts are not updated.
      ko: kubelet은 Pod를 다음에 동기화할 때 마운트된 파일을 갱신합니다. 환경 변수와 `subPath` 마운트는 갱신되지 않습니다.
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
        spec:
          volumes:
            - name: page
              configMap:
                name: page
          containers:
            - name: nginx
              image: nginx:1.27
