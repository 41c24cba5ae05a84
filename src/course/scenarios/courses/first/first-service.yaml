id: first-service
title:
  en: 'A Service: one name for many Pods'
  ko: 'Service: 이름 하나로 접속'
minutes: 4
domains:
  - kcna/fundamentals
captions: state
background: chapter-services/service
about:
  en: Follow a request to Pods that come and go.
  ko: 계속 바뀌는 Pod에 요청이 닿는 길을 따라갑니다.
start:
  steps:
    - apply: web
    - run: kubectl run client --image=busybox:1.37 -- sleep infinity
    - wait: 8s
tasks:
  - id: apply
    text:
      en: 'Pods come and go, and so do their addresses. A **Service** gives them one name that stays. Each of your three Pods has the **label** `app: web`, and the **selector** in this file picks the Pods with that label. Press **Apply**.'
      ko: 'Pod가 바뀌면 주소도 바뀝니다. **Service**는 바뀌지 않는 이름을 만들어 줍니다. Pod 3개에는 `app: web`이라는 **레이블**이 붙어 있고, 파일의 **셀렉터**(`selector`)가 이 레이블로 Pod를 고릅니다. **적용**을 누르세요.'
    view: application
    open: service
    check:
      - get: service/web
        jsonpath: '{.spec.selector.app}'
        equals: web
        label:
          en: 'The Service `web` selects `app: web`'
          ko: 'Service `web`이 `app: web`을 고릅니다'
      - request: http://web
        from: client
        label:
          en: The name `web` reaches nginx
          ko: '`web`이라는 이름으로 nginx에 접속됩니다'
    solution:
      - apply: service
    after:
      en: In the diagram, lines now lead from the Service to the three Pods. The frame `default` around them is a **Namespace**, a folder for the things in a cluster.
      ko: 구성도에 Service와 Pod 3개를 잇는 선이 생겼습니다. 전체를 감싼 `default`는 **Namespace**로, 클러스터 안의 폴더라고 보면 됩니다.

  - id: call
    text:
      en: 'The Pod `client` is there for testing, and **exec** runs a command inside it. Call the Service `web` from there, and follow the dot in the diagram: `kubectl exec client -- wget -qO- web`'
      ko: 'Pod `client`는 실험용입니다. **exec** 명령으로 그 안에 들어가 Service `web`에 요청을 보내고, 구성도에서 움직이는 점을 따라가 보세요: `kubectl exec client -- wget -qO- web`'
    check:
      - sent: (curl|wget).*[ /]web\b
        response: ^2
        label:
          en: A Pod has called `web` by name
          ko: Pod 안에서 `web`이라는 이름으로 요청했습니다
        found:
          en: No Pod has called it.
          ko: 아직 하지 않았습니다.
    solution:
      - run: kubectl exec client -- wget -qO- web
    after:
      en: The request went from `client` through the Service to one of the Pods, and nginx sent its welcome page. Each new connection can go to a different Pod.
      ko: 요청이 `client`에서 Service를 거쳐 Pod 하나에 닿았고, nginx가 기본 페이지로 응답했습니다. 어느 Pod로 갈지는 연결할 때마다 새로 정해집니다.

  - id: replace
    text:
      en: 'Delete all three Pods by their label, and watch the lines: `kubectl delete pods -l app=web`'
      ko: '레이블로 Pod 3개를 한꺼번에 삭제하고 선이 어떻게 되는지 보세요: `kubectl delete pods -l app=web`'
    let:
      old:
        get: pods
        labels:
          app: web
    view: application
    question:
      text:
        en: Will `web` respond afterward?
        ko: 그 뒤에도 `web`이 응답할까요?
      observe:
        request: http://web
        from: client
        cel: ok
      options:
        - value: 'true'
          text:
            en: Yes
            ko: 예
        - value: 'false'
          text:
            en: No
            ko: 아니요
    check:
      - get: pods
        labels:
          app: web
        cel: items.filter(p, vars.old.contains(p.metadata.name)).size()
        equals: 0
        label:
          en: The three old Pods are gone
          ko: 이전 Pod 3개가 없어졌습니다
        found:
          en: 'Still there: ${{ value }}.'
          ko: ${{ value }}개가 남아 있습니다.
      - get: deployment/web
        cel: 'has(object.status.readyReplicas) ? object.status.readyReplicas : 0'
        equals: 3
        label:
          en: The Deployment has 3 running Pods
          ko: Deployment의 Pod 3개가 실행 중입니다
        found:
          en: 'Running: ${{ value }}.'
          ko: ${{ value }}개가 실행 중입니다.
      - get: service/web
        same: true
        label:
          en: The Service is unchanged
          ko: Service는 건드리지 않았습니다
    for: 2s
    solution:
      - run: kubectl delete pods -l app=web --wait=false
    after:
      en: The new Pods have the same label, so the lines moved to them. Pods come and go, but clients keep using the Service's name.
      ko: 새 Pod에도 같은 레이블이 있으므로 선이 저절로 옮겨 갔습니다. Pod는 바뀌어도 접속하는 쪽은 Service의 이름을 그대로 쓰면 됩니다.
    result:
      view: application
      focus: [Service/default/web]
files:
  web: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 3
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
  service: |
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      selector:
        app: web
      ports:
        - port: 80
          targetPort: 80
