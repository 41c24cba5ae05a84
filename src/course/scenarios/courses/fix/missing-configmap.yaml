id: missing-configmap
title:
  en: The container is not created
  ko: 컨테이너가 생성되지 않음
minutes: 3
domains: [cka/troubleshooting, ckad/configuration]
causes: hidden
background: chapter-config/missing
about:
  en: The image has been pulled, but the Pods report CreateContainerConfigError.
  ko: 이미지는 받았는데 Pod에 CreateContainerConfigError가 표시됩니다.
start:
  steps:
    - apply: web
    - wait: 6s
tasks:
  - id: fix
    text:
      en: The image has been pulled, but the `web` Pods do not start. Get them running with the variable `MODE` set to `production`.
      ko: '`web`의 Pod가 이미지를 받고도 시작되지 않습니다. 환경 변수 `MODE`가 `production`인 상태로 실행되게 하세요.'
    exam: true
    view: application
    panel: terminal
    hints:
      - en: '`kubectl describe pods -l app=web --show-events` shows what is missing.'
        ko: '`kubectl describe pods -l app=web --show-events`에 무엇이 없는지 나옵니다.'
      - en: The Environment section shows the ConfigMap and the key. Keys are case-sensitive.
        ko: Environment 항목에 ConfigMap과 키 이름이 있습니다. 키는 대소문자를 구분합니다.
      - en: 'Create it with exactly those names: `kubectl create configmap NAME --from-literal=KEY=VALUE`'
        ko: '거기에 적힌 이름과 키 그대로 만드세요: `kubectl create configmap NAME --from-literal=KEY=VALUE`'
    check:
      - ready: deployment/web
        label:
          en: The `web` Pods are ready
          ko: '`web`의 Pod가 준비되었습니다'
      - run: kubectl exec deploy/web -- sh -c 'echo $MODE'
        equals: production
        label:
          en: '`MODE` is `production` in these Pods'
          ko: Pod 안의 `MODE`가 `production`입니다
    solution:
      - run: kubectl create configmap settings --from-literal=mode=production
    after:
      en: '`MODE` referred to the key `mode` of the ConfigMap `settings`, which did not exist. That caused the CreateContainerConfigError. The kubelet keeps retrying, so creating the ConfigMap is enough.'
      ko: '`MODE`가 존재하지 않는 ConfigMap `settings`의 `mode` 키를 참조해서 CreateContainerConfigError가 났습니다. kubelet이 계속 재시도하므로 ConfigMap만 만들면 됩니다.'
    result:
      view: application
      focus: [Deployment/default/web]
files:
  web: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 2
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
              env:
                - name: MODE
                  valueFrom:
                    configMapKeyRef:
                      name: settings
                      key: mode
