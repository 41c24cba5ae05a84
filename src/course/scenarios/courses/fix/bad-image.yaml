id: bad-image
title:
  en: Pods that never start
  ko: 시작되지 않는 Pod
minutes: 2
domains: [cka/troubleshooting, ckad/observability]
causes: hidden
background: chapter-pods/describe
about:
  en: A Deployment's Pods are scheduled, but their containers never start.
  ko: Deployment의 Pod가 노드에 배정되었는데도 컨테이너가 시작되지 않습니다.
start:
  steps:
    - run: kubectl create deployment web --image=nginx:1.277 --replicas=2
    - wait: 18s
tasks:
  - id: fix
    text:
      en: The Deployment `web` should run nginx 1.27 in 2 Pods, but neither starts. Get both Pods running and ready.
      ko: Deployment `web`은 Pod 2개로 nginx 1.27을 실행해야 하는데 하나도 시작되지 않습니다. 2개 모두 준비되게 하세요.
    exam: true
    view: application
    panel: terminal
    hints:
      - en: Read the events at the end of `kubectl describe pods -l app=web --show-events`.
        ko: '`kubectl describe pods -l app=web --show-events` 끝부분의 이벤트를 읽어 보세요.'
      - en: Check the image tag. Correct it with `kubectl set image deployment/web nginx=IMAGE:TAG`, where `nginx` is the container’s name.
        ko: 이미지 태그를 확인하고 `kubectl set image deployment/web nginx=IMAGE:TAG` 형식으로 고치세요. `=` 앞은 컨테이너의 이름입니다.
    check:
      - ready: deployment/web
        jsonpath: '{.spec.replicas}'
        atLeast: 2
        label:
          en: '`web` has 2 ready Pods'
          ko: '`web`의 Pod 2개가 준비되었습니다'
        found:
          en: It is scaled to only ${{ value }}.
          ko: 원하는 개수가 ${{ value }}개뿐입니다.
      - get: deployment/web
        jsonpath: '{.spec.template.spec.containers[0].image}'
        matches: (^|/)nginx:1\.27($|[.-])
        spoiler: true
        label:
          en: The Deployment uses nginx 1.27
          ko: Deployment에 nginx 1.27이 지정되어 있습니다
        found:
          en: The image is `${{ value }}`.
          ko: 이미지가 `${{ value }}`입니다.
    solution:
      - run: kubectl set image deployment/web nginx=nginx:1.27
    after:
      en: The tag `1.277` does not exist. The API server does not check images, so only the kubelet noticed. It reported ErrImagePull, then ImagePullBackOff between retries. Deleting the Pods would only recreate them from the same template.
      ko: '`1.277`이라는 태그는 없습니다. API 서버는 이미지를 검사하지 않으므로 kubelet에서야 ErrImagePull이 나고, 재시도를 기다리는 동안 ImagePullBackOff가 됩니다. Pod를 지워도 같은 템플릿으로 다시 만들어질 뿐입니다.'
    result:
      show: image
      subject: Deployment/default/web
