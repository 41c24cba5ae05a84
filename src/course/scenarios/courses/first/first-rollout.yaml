id: first-rollout
title:
  en: Update without downtime
  ko: 중단 없이 새 버전으로
minutes: 4
domains:
  - kcna/fundamentals
captions: state
background: chapter-updates/replace
about:
  en: Use a rolling update to replace the Pods one by one while the shop stays open.
  ko: 손님을 계속 받으면서 Pod를 하나씩 교체합니다.
start:
  steps:
    - apply: page
    - apply: web
    - apply: service
    - apply: db
    - wait: 14s
tasks:
  - id: update
    text:
      en: With Docker, an update means stopping the old container first. A Deployment replaces its Pods one by one in a **rollout**. Press **Send requests** to simulate customers. Then change `nginx:1.27` on line 17 to `nginx:1.28`, and press **Apply**.
      ko: Docker에서는 컨테이너를 내렸다가 다시 띄워 업데이트합니다. Deployment는 Pod를 하나씩 교체하며, 이를 **롤아웃**이라고 합니다. **요청 보내기**로 손님을 부른 뒤, 17번째 줄의 `nginx:1.27`을 `nginx:1.28`로 고치고 **적용**을 누르세요.
    line: 17
    view: application
    open: web
    check:
      - get: deployment/web
        jsonpath: '{.spec.template.spec.containers[0].image}'
        matches: (^|/)nginx:1\.28($|[.-])
        label:
          en: The Deployment asks for `nginx:1.28`
          ko: Deployment의 이미지가 `nginx:1.28`입니다
      - ready: deployment/web
        same: true
        label:
          en: All its Pods are up to date
          ko: Pod가 모두 최신 상태입니다
      - get: deployment/web
        jsonpath: '{.spec.replicas}'
        atLeast: 3
        label:
          en: It still asks for 3 Pods
          ko: Pod 개수는 그대로 3개입니다
        found:
          en: It asks for ${{ value }}.
          ko: ${{ value }}개입니다.
    solution:
      - run: kubectl set image deployment/web nginx=nginx:1.28
    after:
      en: The **Rollout** panel shows how new Pods replaced the old ones. Three Pods were always ready, because an old Pod was removed only after a new one passed its **probe** (`readinessProbe` on line 18), a test of whether it responds.
      ko: '**롤아웃** 패널에서 새 Pod가 이전 Pod를 대체한 과정을 볼 수 있습니다. 준비된 Pod는 항상 3개 이상이었습니다. 새 Pod가 18번째 줄의 **프로브**(`readinessProbe`)를 통과해야 이전 Pod를 내리기 때문입니다. 프로브는 Pod가 응답하는지 확인하는 검사입니다.'

  - id: back
    text:
      en: Suppose that the new version has a bug. The Deployment remembers the previous version. Press **Roll back** in the **Rollout** panel, and watch the versions on the Pods.
      ko: 새 버전에 버그가 있다고 해 봅시다. Deployment는 이전 버전을 기억하고 있습니다. 패널의 **롤백**을 누르고 Pod에 적힌 버전을 지켜보세요.
    hints:
      - en: 'This command does the same thing: `kubectl rollout undo deployment web`'
        ko: '다음 명령으로도 됩니다: `kubectl rollout undo deployment web`'
    warnings:
      - when:
          get: deployment/web
          cel: "!object.spec.template.spec.containers[0].image.matches('(^|/)nginx:1[.]2[78]($|[.-])')"
        text:
          en: 'Rolling back goes back only one version, even if that one was a typo. To return to the first, run `kubectl rollout undo deployment web --to-revision=1`.'
          ko: '롤백하면 바로 앞 버전으로 돌아가는데, 오타가 있던 버전도 예외가 아닙니다. 처음 버전으로 돌아가세요: `kubectl rollout undo deployment web --to-revision=1`'
    check:
      - get: deployment/web
        jsonpath: '{.spec.template.spec.containers[0].image}'
        matches: (^|/)nginx:1\.27($|[.-])
        label:
          en: The Deployment asks for `nginx:1.27`
          ko: Deployment의 이미지가 `nginx:1.27`입니다
      - ready: deployment/web
        same: true
        label:
          en: All its Pods are up to date
          ko: Pod가 모두 최신 상태입니다
      - get: deployment/web
        jsonpath: '{.spec.replicas}'
        atLeast: 3
        label:
          en: It still asks for 3 Pods
          ko: Pod 개수는 그대로 3개입니다
        found:
          en: It asks for ${{ value }}.
          ko: ${{ value }}개입니다.
    solution:
      - run: kubectl rollout undo deployment web
    after:
      en: Rolling back is a rollout like any other. Pods are replaced one at a time while the shop stays open. While you send requests, the strip below the picture shows how many of them succeed.
      ko: 되돌리는 것도 똑같은 롤아웃입니다. 쇼핑몰을 열어 둔 채 Pod를 하나씩 교체했습니다. 요청을 보내는 동안에는 그림 아래에 성공한 요청의 비율이 나옵니다.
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
              readinessProbe:
                httpGet:
                  port: 80
                initialDelaySeconds: 3
                periodSeconds: 2
              lifecycle:
                preStop:
                  sleep:
                    seconds: 2
              volumeMounts:
                - name: page
                  mountPath: /usr/share/nginx/html
          volumes:
            - name: page
              configMap:
                name: page
  page: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: page
    data:
      index.html: |
        Now open
  service: |
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      type: LoadBalancer
      selector:
        app: web
      ports:
        - port: 80
          targetPort: 80
  db: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 1Gi
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: db
    spec:
      selector:
        matchLabels:
          app: db
      template:
        metadata:
          labels:
            app: db
        spec:
          containers:
            - name: redis
              image: redis:7
              volumeMounts:
                - name: data
                  mountPath: /data
          volumes:
            - name: data
              persistentVolumeClaim:
                claimName: data
