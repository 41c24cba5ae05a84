id: out-of-memory
title:
  en: A container keeps getting killed
  ko: 자꾸 강제 종료되는 컨테이너
minutes: 3
domains: [cka/troubleshooting, ckad/configuration]
causes: hidden
background: chapter-resources/out-of-memory
about:
  en: A container keeps getting killed and restarted, even though its node is healthy.
  ko: 노드는 정상인데 컨테이너가 계속 강제 종료되고 재시작됩니다.
start:
  steps:
    - apply: cache
    - wait: 10s
tasks:
  - id: fix
    text:
      en: The `cache` Pod keeps restarting. Keep it running for 10 seconds, with the same command and a memory limit of at most 512Mi.
      ko: '`cache`의 Pod가 계속 재시작됩니다. 명령은 그대로 두고, 메모리 limit은 512Mi 이하로 하여 10초 동안 정상 실행되게 하세요.'
    exam: true
    view: application
    panel: terminal
    open: cache
    show: time
    subject: Deployment/default/cache
    hints:
      - en: Check the Last State field in `kubectl describe pods -l app=cache`.
        ko: '`kubectl describe pods -l app=cache`에서 Last State를 확인하세요.'
      - en: In the editor, the value after `--vm-bytes` is how much memory the program takes. Raise `memory` under `limits` well above that, and press **Apply**.
        ko: 편집기에서 `--vm-bytes` 다음의 값이 프로그램이 쓰는 메모리입니다. `limits`의 `memory`를 그보다 넉넉하게 올리고 **적용**을 누르세요.
    check:
      - ready: deployment/cache
        label:
          en: The `cache` Pod is ready
          ko: '`cache`의 Pod가 준비되었습니다'
      - get: deployment/cache
        jsonpath: '{.spec.template.spec.containers[*].command[*]} {.spec.template.spec.containers[*].args[*]}'
        same: true
        label:
          en: Its command is unchanged
          ko: 명령이 그대로입니다
        found:
          en: It is `${{ value }}`.
          ko: '`${{ value }}`입니다.'
      - get: deployment/cache
        jsonpath: '{.spec.template.spec.containers[0].resources.limits.memory}'
        atMost: 512Mi
        label:
          en: It has a memory limit of at most 512Mi
          ko: 메모리 limit이 512Mi 이하입니다
        found:
          en: The limit is `${{ value }}`.
          ko: limit이 `${{ value }}`입니다.
    for: 10s
    solution:
      - run: kubectl set resources deployment cache --limits=memory=256Mi
    after:
      en: The process needs 200 MB, but its limit was 100Mi, so the kernel killed it (OOMKilled). A request reserves capacity for scheduling. A limit is enforced even when the node has memory to spare.
      ko: 프로세스는 200MB가 필요한데 limit이 100Mi여서 커널이 강제 종료했습니다(OOMKilled). request는 스케줄링할 때 자리를 예약하는 값이고, limit은 노드에 메모리가 남아도 적용됩니다.
    result:
      view: application
      focus: [Deployment/default/cache]
files:
  cache: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: cache
    spec:
      selector:
        matchLabels:
          app: cache
      template:
        metadata:
          labels:
            app: cache
        spec:
          containers:
            - name: cache
              image: polinux/stress
              command:
                - stress
              args:
                - --vm
                - "1"
                - --vm-bytes
                - 200M
                - --vm-hang
                - "0"
              resources:
                requests:
                  memory: 50Mi
                limits:
                  memory: 100Mi
