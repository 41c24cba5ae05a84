id: kubelet
title:
  en: The kubelet and liveness probes
  ko: kubelet과 프로브
minutes: 3
domains: [kcna/fundamentals, ckad/observability]
background: chapter-updates/liveness
about:
  en: A probe fails, and the container restarts on the same node.
  ko: 프로브가 실패하면 컨테이너가 같은 노드에서 재시작됩니다.
start:
  cluster: default
  pace: story
tasks:
  - id: probe
    text:
      en: Apply the Pod `liveness-exec` in the editor. It creates the file `/tmp/healthy` and deletes it after 30 seconds.
      ko: 편집기의 Pod `liveness-exec`를 적용하세요. `/tmp/healthy` 파일을 만들었다가 30초 뒤에 지우는 Pod입니다.
    open: liveness
    select: Pod/default/liveness-exec
    check:
      - get: pod/liveness-exec
        jsonpath: '{.spec.containers[0].livenessProbe.exec.command[*]}'
        contains: /tmp/healthy
        label:
          en: '`liveness-exec` has a liveness probe that reads `/tmp/healthy`'
          ko: '`liveness-exec`에 `/tmp/healthy`를 읽는 liveness 프로브가 있습니다'
      - ready: pod/liveness-exec
        label:
          en: The Pod is ready
          ko: Pod가 준비되었습니다
    solution:
      - apply: liveness
    after:
      en: The kubelet on its node runs `cat /tmp/healthy` in the container every 5 seconds.
      ko: 그 노드의 kubelet이 5초마다 컨테이너 안에서 `cat /tmp/healthy`를 실행합니다.

  - id: restart
    text:
      en: Wait until `/tmp/healthy` is gone, the probe fails, and the kubelet reacts.
      ko: '`/tmp/healthy` 파일이 사라져 프로브가 실패하고 kubelet이 조치할 때까지 기다리세요.'
    view: application
    let:
      uid:
        get: pod/liveness-exec
        jsonpath: '{.metadata.uid}'
    question:
      text:
        en: What will be replaced?
        ko: 무엇이 교체될까요?
      observe:
        get: pod/liveness-exec
        cel: object.metadata.uid == vars.uid
      options:
        - value: 'false'
          text:
            en: The whole Pod
            ko: Pod 전체
        - value: 'true'
          text:
            en: Only the container
            ko: 컨테이너만
    show: time
    subject: Pod/default/liveness-exec
    check:
      - get: pod/liveness-exec
        cel: object.status.containerStatuses[0].restartCount > 0
        label:
          en: The kubelet has reacted to the failed probes
          ko: kubelet이 실패한 프로브에 조치했습니다
        found:
          en: It has not reacted yet.
          ko: 아직 조치하지 않았습니다.
    within: 100s
    after:
      en: Three probes in a row failed. The kubelet stopped the container and started a new one in the same Pod on the same node.
      ko: 프로브가 3번 연속 실패했습니다. kubelet은 컨테이너를 종료하고 같은 노드의 같은 Pod 안에서 새로 시작했습니다.
