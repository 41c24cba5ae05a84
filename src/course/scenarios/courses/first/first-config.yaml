id: first-config
title:
  en: Your own page, from a ConfigMap
  ko: ConfigMap으로 넣는 내 페이지
minutes: 4
domains:
  - kcna/fundamentals
captions: state
background: chapter-config/files
about:
  en: Change a file in all Pods without building an image.
  ko: 이미지를 빌드하지 않고 모든 Pod의 파일을 바꿉니다.
start:
  steps:
    - apply: page
    - apply: web
    - apply: service
    - run: kubectl run client --image=busybox:1.37 -- sleep infinity
    - wait: 8s
tasks:
  - id: look
    text:
      en: '`web` is now a shop. Its Pods may run on any node, so their page cannot be a file on one machine. The cluster stores it in a **ConfigMap** named `page`, and gives each Pod a copy. Call the shop: `kubectl exec client -- wget -qO- web`'
      ko: '`web`은 이제 쇼핑몰입니다. Pod는 어느 노드에서 실행될지 모르니 페이지 파일을 머신 한 곳에 둘 수 없습니다. 그래서 클러스터의 **ConfigMap** `page`에 보관하고 Pod마다 복사해 줍니다. 요청을 보내 보세요: `kubectl exec client -- wget -qO- web`'
    let:
      pod:
        get: pods
        labels:
          app: web
        cel: items.filter(p, !has(p.metadata.deletionTimestamp))[0].metadata.name
    view: application
    inside: Pod/default/${{ pod }}
    open: page
    check:
      - sent: (curl|wget).*[ /]web\b|/exec .*index\.html
        response: ^2|Opening soon
        label:
          en: You have read the shop’s page
          ko: 쇼핑몰의 페이지를 읽었습니다
        found:
          en: You have not read it yet.
          ko: 아직 하지 않았습니다.
    solution:
      - run: kubectl exec client -- wget -qO- web
    after:
      en: The response in the terminal is `Opening soon`, the last line of the file in the editor. The image is still plain nginx. The ConfigMap is mounted into each container as a folder.
      ko: 터미널에 나온 `Opening soon`은 편집기에 있는 파일의 마지막 줄입니다. 이미지는 여전히 평범한 nginx이고, ConfigMap이 컨테이너마다 폴더로 마운트되어 있습니다.

  - id: change
    text:
      en: On line 7, change `Opening soon` to `Now open`, and press **Apply**. The nodes take about a minute to update the file. **Fast-forward** skips that wait.
      ko: 7번째 줄의 `Opening soon`을 `Now open`으로 고치고 **적용**을 누르세요. 새 파일이 Pod에 전달되기까지 1분쯤 걸리니 **빨리 감기**로 건너뛰세요.
    line: 7
    view: application
    check:
      - get: configmap/page
        cel: object.data['index.html'].trim()
        matches: (?i)now open
        label:
          en: The ConfigMap has `Now open`
          ko: ConfigMap의 내용이 `Now open`입니다
      - run: for p in $(kubectl get pods -l app=web -o name); do kubectl exec $p -- cat /usr/share/nginx/html/index.html; echo; done
        cel: output.lowerAscii().split('now open').size() - 1
        atLeast: 3
        label:
          en: All 3 Pods have the new page
          ko: Pod 3개가 모두 새 페이지를 받았습니다
        found:
          en: ${{ value }} of 3 so far.
          ko: 3개 중 ${{ value }}개가 받았습니다.
    within: 2m
    solution:
      - run: kubectl patch configmap page -p '{"data":{"index.html":"Now open\n"}}'
    after:
      en: 'One change reached all three Pods, with no new image and no restart. A ConfigMap can also set environment variables. Check the new page: `kubectl exec client -- wget -qO- web`'
      ko: '한 곳만 고쳤는데 이미지 빌드도 재시작도 없이 Pod 3개가 모두 바뀌었습니다. ConfigMap으로는 환경 변수도 넣을 수 있습니다. 새 페이지를 확인해 보세요: `kubectl exec client -- wget -qO- web`'
    result:
      show: time
      subject: Deployment/default/web
files:
  page: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: page
    data:
      index.html: |
        Opening soon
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
              volumeMounts:
                - name: page
                  mountPath: /usr/share/nginx/html
          volumes:
            - name: page
              configMap:
                name: page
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
