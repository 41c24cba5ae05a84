id: configmap
question:
  en: I changed a ConfigMap. Does my Pod see the old value or the new?
  ko: ConfigMap을 바꾸면 Pod에도 반영될까요?
topic: config
background: chapter-config/edit
search:
  en:
    - I changed a ConfigMap. Why does my Pod still have the old value?
    - ConfigMap change is not picked up
    - do Pods restart when a ConfigMap changes
    - environment variable is not updated
    - updated a Secret but the Pod has the old value
    - apply says unchanged after a config change
    - I edited the config but the app does not see it
    - how do I pass settings to a Pod with a ConfigMap
  ko:
    - ConfigMap을 바꿨는데 Pod는 왜 그대로일까요
    - ConfigMap을 수정했는데 반영이 안 돼요
    - 컨피그맵 변경이 적용되지 않아요
    - ConfigMap을 바꾸면 Pod가 재시작되나요
    - 환경 변수가 안 바뀌어요
    - Secret을 바꿨는데 예전 값이 나와요
    - 시크릿 변경 반영
    - 설정을 바꿨는데 그대로예요
    - ConfigMap을 Pod에 주입하는 방법
cases:
  - id: volume
    question:
      en: When does a ConfigMap that is mounted as a volume update?
      ko: 볼륨으로 마운트한 ConfigMap은 언제 갱신될까요?
    values: { use: volume }
    search:
      en:
        - ConfigMap as environment variable vs volume
        - difference between envFrom and a volume mount
        - how long until a mounted ConfigMap updates
        - reload configuration without a restart
      ko:
        - 환경변수와 볼륨 마운트 차이
        - 마운트한 설정 파일은 언제 바뀌나요
        - 재시작 없이 설정 반영
  - id: sub-path
    question:
      en: Why is my subPath file not updated?
      ko: subPath 파일은 왜 갱신되지 않을까요?
    before: { use: volume }
    values: { use: subPath }
    search:
      en:
        - subPath file is not updated
      ko:
        - subPath 파일이 갱신되지 않아요
  - id: restart
    question:
      en: When do I need a rollout restart?
      ko: rollout restart는 언제 필요할까요?
    values: { next: restart }
    search:
      en:
        - restart Pods after a ConfigMap update
        - when do I need kubectl rollout restart
      ko:
        - rollout restart는 언제 하나요
lead:
  en: The log level changes from `info` to `debug` while the Pod is running. A Secret behaves the same way.
  ko: Pod가 실행 중일 때 로그 레벨을 `info`에서 `debug`로 바꿉니다. Secret도 똑같이 동작합니다.
start:
  steps:
    - run: kubectl create configmap settings --from-literal=LEVEL=info
    - apply: web.yaml
    - wait: 15s
controls:
  - id: use
    sets: key
    path: spec.template.spec.containers[0].envFrom
    values:
      - name: envFrom
        heading: { en: as an environment variable, ko: 환경 변수로 사용 }
        to: { envFrom: [{ configMapRef: { name: settings } }] }
      - name: volume
        label: volumeMounts
        heading: { en: as a mounted directory, ko: 디렉터리로 마운트 }
        to: { volumeMounts: [{ name: settings, mountPath: /config }] }
      - name: subPath
        heading: { en: as a subPath mount, ko: subPath로 마운트 }
        to: { volumeMounts: [{ name: settings, mountPath: /config/LEVEL, subPath: LEVEL }] }
  - id: next
    sets: steps
    label: { en: After the change, ko: 변경한 다음 }
    values:
      - { name: wait, label: { en: wait, ko: 기다리기 }, steps: [] }
      - name: apply
        label: { en: apply again, ko: 다시 apply }
        steps:
          - apply: web.yaml
      - name: restart
        label: rollout restart
        steps:
          - run: kubectl rollout restart deploy/web
action:
  label: { en: Change the ConfigMap, ko: ConfigMap 변경 }
  steps:
    - run: kubectl patch cm settings -p '{"data":{"LEVEL":"debug"}}'
    - wait: 25s
    - control: next
duration: 70s
measure:
  check: { run: "kubectl exec deploy/web -- sh -c 'printenv LEVEL || cat /config/LEVEL'" }
  text: { en: 'The Pod reads “${{ value }}”', ko: 'Pod가 읽는 값: ${{ value }}' }
goal:
  text: { en: the Pod reads “debug”, ko: Pod가 debug를 읽음 }
  when: { equals: debug }
  solution: { next: restart }
predict:
  values: { use: volume }
  lead:
    en: The Pod now mounts the ConfigMap as a directory, instead of reading a variable.
    ko: 이번에는 ConfigMap을 환경 변수 대신 디렉터리로 마운트합니다.
  text:
    en: Does the new value reach the Pod?
    ko: 새 값이 Pod에 전달될까요?
  options:
    - id: never
      text: { en: 'No', ko: 전달되지 않음 }
      when: { equals: info }
    - id: restart
      text: { en: 'Yes, with a restart', ko: 재시작되면서 전달됨 }
      when: { equals: debug, note: freshConfig }
    - id: live
      text: { en: 'Yes, without a restart', ko: 재시작 없이 전달됨 }
      when: { equals: debug, note: fileUpdated }
picture:
  show: time
  subject: Deployment/default/web
sentences:
  - when: { equals: debug, note: freshConfig }
    text:
      en: '**A new Pod starts with the current value.** `kubectl rollout restart` works for variables and for both kinds of mount.'
      ko: '**새 Pod는 현재 값으로 시작합니다.** `kubectl rollout restart`는 환경 변수와 두 가지 마운트에 모두 효과가 있습니다.'
  - when: { equals: debug, note: fileUpdated }
    text:
      en: '**The kubelet updates a mounted directory without a restart.** That takes about a minute, and the app must read the file again.'
      ko: '**디렉터리로 마운트하면 재시작 없이 kubelet이 갱신합니다.** 1분 안팎이 걸리며, 앱이 파일을 다시 읽어야 합니다.'
  - when: { equals: info, chosen: { next: apply } }
    text:
      en: '**Applying the same Deployment again does nothing.** Its Pod template has not changed, so no Pod is replaced.'
      ko: '**같은 Deployment를 다시 적용해도 달라지지 않습니다.** Pod 템플릿이 그대로여서 Pod가 교체되지 않습니다.'
  - when: { equals: info, note: staleSubPath }
    text:
      en: '**A subPath mount is not updated while its container runs.** Mount the whole directory, or replace the Pod.'
      ko: '**subPath 마운트는 컨테이너가 실행되는 동안 갱신되지 않습니다.** 디렉터리 전체를 마운트하거나 Pod를 교체하세요.'
  - when: { equals: info, note: staleVariable }
    text:
      en: '**Environment variables are copied once, when the container starts.** Changing a ConfigMap does not restart the Pods that use it.'
      ko: '**환경 변수는 컨테이너가 시작될 때 한 번만 복사됩니다.** ConfigMap을 바꿔도 Pod는 재시작되지 않습니다.'
real:
  en: Many apps read their files only at startup, so they need a restart anyway.
  ko: 시작할 때만 설정 파일을 읽는 앱이 많아, 파일이 갱신되어도 재시작해야 할 수 있습니다.
source: https://kubernetes.io/docs/concepts/configuration/configmap/#mounted-configmaps-are-updated-automatically
files:
  web.yaml: |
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
          - name: web
            image: nginx:1.27
            envFrom:
            - configMapRef:
                name: settings
          volumes:
          - name: settings
            configMap:
              name: settings
