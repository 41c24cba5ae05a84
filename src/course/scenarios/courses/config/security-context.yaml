id: security-context
title:
  en: Run as a non-root user
  ko: root 없이 실행하기
minutes: 4
domains: [ckad/configuration, cka/workloads]
background: chapter-security/non-root
about:
  en: Use a securityContext to run a container as a non-root user with a read-only file system.
  ko: securityContext를 써서 root가 아닌 사용자와 읽기 전용 파일 시스템으로 컨테이너를 실행합니다.
tasks:
  - id: refuse
    text:
      en: 'The Deployment in the editor has `runAsNonRoot: true`, but its image runs as root. Apply the file.'
      ko: '편집기의 Deployment에는 `runAsNonRoot: true`가 있지만 이미지는 root로 실행됩니다. 적용하세요.'
    view: application
    namespace: default
    panel: terminal
    open: worker
    question:
      text:
        en: What status will the Pod show?
        ko: Pod에는 어떤 상태가 표시될까요?
      observe:
        get: pods
        labels:
          app: worker
        jsonpath: '{.items[0].status.containerStatuses[0].state.waiting.reason}'
      options:
        - value: Running
        - value: CrashLoopBackOff
        - value: CreateContainerConfigError
    check:
      - get: pods
        labels:
          app: worker
        jsonpath: '{.items[*].status.containerStatuses[0].state.waiting.message}'
        contains: runAsNonRoot
        label:
          en: The kubelet has checked the `worker` image against `runAsNonRoot`
          ko: kubelet이 `worker`의 이미지를 `runAsNonRoot`와 비교했습니다
        found:
          en: There is no result yet, or the file was changed.
          ko: 아직 결과가 없거나 파일이 바뀌었습니다.
    solution:
      - apply: worker
    after:
      en: '`runAsNonRoot` is only a check and does not change the user. Only the kubelet can perform this check, because the user is stored in the image.'
      ko: '`runAsNonRoot`는 검사일 뿐 사용자를 바꾸지 않습니다. 사용자 정보가 이미지 안에 있으므로 kubelet만 이 검사를 할 수 있습니다.'

  - id: user
    text:
      en: Make the Deployment `worker` run as user 1000, with a read-only root file system.
      ko: Deployment `worker`가 사용자 1000으로, 읽기 전용 루트 파일 시스템에서 실행되게 하세요.
    exam: true
    open: worker
    hints:
      - en: 'Add `runAsUser: NUMBER` and `readOnlyRootFilesystem: true` to the container’s `securityContext`, lined up under `runAsNonRoot`, and press **Apply**.'
        ko: '컨테이너의 `securityContext`에서 `runAsNonRoot` 아래에 줄을 맞춰 `runAsUser: NUMBER`와 `readOnlyRootFilesystem: true`를 넣고 **적용**을 누르세요.'
    check:
      - run: kubectl exec deploy/worker -- id -u
        equals: 1000
        label:
          en: '`worker` runs as user 1000'
          ko: '`worker`가 사용자 1000으로 실행됩니다'
        found:
          en: It runs as user ${{ value }}.
          ko: 사용자 ${{ value }}입니다.
      - ready: deployment/worker
        cel: object.spec.template.spec.containers[0].securityContext.readOnlyRootFilesystem
        label:
          en: It is ready, with a read-only root file system
          ko: 읽기 전용 루트 파일 시스템으로 준비되었습니다
        found:
          en: The container can write to its root file system.
          ko: 컨테이너가 루트 파일 시스템에 쓸 수 있습니다.
    solution:
      - run: kubectl patch deployment worker -p '{"spec":{"template":{"spec":{"containers":[{"name":"worker","securityContext":{"runAsUser":1000,"readOnlyRootFilesystem":true}}]}}}}'
    after:
      en: "`runAsUser` overrides the image's user. To confirm this, run `kubectl exec deploy/worker -- id`. A program that must write files now needs a volume for them."
      ko: '`runAsUser`는 이미지의 사용자보다 우선합니다. `kubectl exec deploy/worker -- id`로 확인해 보세요. 파일을 써야 하는 프로그램에는 이제 볼륨이 필요합니다.'
    result:
      view: application
      focus: [Deployment/default/worker]
files:
  worker: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: worker
    spec:
      selector:
        matchLabels:
          app: worker
      template:
        metadata:
          labels:
            app: worker
        spec:
          containers:
            - name: worker
              image: busybox:1.36
              command:
                - sleep
                - infinity
              securityContext:
                runAsNonRoot: true
