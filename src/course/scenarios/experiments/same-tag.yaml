id: same-tag
question:
  en: I pushed the same tag again. Why do my Pods run the old code?
  ko: 같은 태그로 다시 push했는데 왜 예전 코드가 실행될까요?
topic: deploying
search:
  en:
    - Pods still run the old image after a push
    - my code changes do not show up
    - rollout restart does not pull the new image
    - the latest image is not updated
    - the node uses a cached image
    - difference between an image tag and a digest
    - I deployed a new build but still see the old version
  ko:
    - 이미지를 새로 푸시했는데 반영이 안 돼요
    - 같은 태그로 이미지 업데이트
    - 코드를 수정했는데 이전 버전이 떠요
    - 재시작해도 예전 이미지가 실행돼요
    - latest 이미지가 갱신되지 않아요
    - 노드에 캐시된 이미지
    - 태그와 다이제스트 차이
    - 새로 빌드해서 배포했는데 그대로예요
cases:
  - id: pull-policy
    question:
      en: How do the pull policies Always and IfNotPresent differ?
      ko: imagePullPolicy의 Always와 IfNotPresent는 어떻게 다를까요?
    values: { policy: Always }
    search:
      en:
        - how do I force Kubernetes to pull an image again
        - imagePullPolicy Always vs IfNotPresent
      ko:
        - 이미지를 강제로 다시 받는 방법
        - imagePullPolicy Always IfNotPresent 차이
  - id: unchanged
    question:
      en: Why is my Deployment unchanged after I rebuild its image?
      ko: 이미지를 다시 빌드해도 왜 Deployment는 unchanged일까요?
    before: { policy: Always, next: tag }
    values: { policy: Always, next: apply }
    search:
      en:
        - Deployment does not update with the same tag
        - apply says unchanged after I rebuilt the image
      ko:
        - apply해도 unchanged라고 나와요
  - id: mixed
    question:
      en: Why do Pods with the same tag run different versions?
      ko: 태그가 같은데 왜 Pod마다 버전이 다를까요?
    before: { next: tag }
    values: { next: scale }
    search:
      en:
        - why should I avoid the latest tag
        - Pods run different versions of the same tag
      ko:
        - latest 태그를 쓰면 안 되는 이유
        - Pod마다 버전이 달라요
lead:
  en: Two Pods run `team/hello:v1`. You fix a bug and push the new build as `v1` again.
  ko: Pod 2개가 `team/hello:v1`을 실행 중입니다. 버그를 고친 새 빌드를 다시 `v1`으로 push합니다.
background: chapter-updates/same-tag
start:
  steps:
    - run: kubectl cordon worker-3
    - run: docker build -t team/hello:v1 . && docker push team/hello:v1
    - apply: hello.yaml
    - run: kubectl rollout status deploy/hello
    - run: docker build --build-arg BUILD=2 -t team/hello:v1 .
controls:
  - id: policy
    path: spec.template.spec.containers[0].imagePullPolicy
    values: [IfNotPresent, Always]
  - id: next
    sets: steps
    label: { en: After the push, ko: push한 다음 }
    default: restart
    values:
      - name: apply
        label: { en: apply again, ko: 다시 apply }
        steps: [apply: hello.yaml]
      - name: restart
        label: { en: restart the Pods, ko: Pod 재시작 }
        steps: [run: kubectl rollout restart deploy/hello]
      - name: scale
        label: { en: scale to a third node, ko: 세 번째 노드로 확장 }
        steps:
          - run: kubectl uncordon worker-3
          - run: kubectl scale deploy/hello --replicas=3
      - name: tag
        label: { en: use a new tag, ko: 새 태그 사용 }
        steps:
          - run: docker tag team/hello:v1 team/hello:v2 && docker push team/hello:v2
          - run: kubectl set image deploy/hello app=team/hello:v2
action:
  label: { en: Push again, ko: 다시 push }
  steps:
    - run: docker push team/hello:v1
    - control: next
duration: 20s
measure:
  picture: outdated
  text: { en: '${{ value }} Pods run old code', ko: '예전 코드인 Pod ${{ value }}개' }
goal:
  text: { en: every Pod runs the new build, ko: 모든 Pod가 새 빌드 실행 }
  when: { atMost: 0 }
  solution: { policy: Always }
picture:
  show: image
  subject: Deployment/default/hello
sentences:
  - when: { picture: cause, equals: mixed }
    text:
      en: '**One tag now runs two different builds.** The third node had no copy and pulled the new one, while the older Pods kept theirs.'
      ko: '**태그는 하나인데 서로 다른 빌드가 실행됩니다.** 캐시가 없던 세 번째 노드만 새 이미지를 받았고, 기존 Pod는 그대로입니다.'
  - when: { atLeast: 1, chosen: { next: apply } }
    text:
      en: '**The manifest is unchanged, so no Pod is replaced.** Even Always checks the registry only when a container starts.'
      ko: '**매니페스트가 그대로여서 Pod가 교체되지 않습니다.** Always도 컨테이너가 시작할 때만 레지스트리를 확인합니다.'
  - when: { atLeast: 1, chosen: { next: restart, policy: IfNotPresent } }
    text:
      en: '**The new Pods started from the old image.** With IfNotPresent, a node that already has a `v1` does not check the registry.'
      ko: '**새 Pod도 예전 이미지로 시작했습니다.** IfNotPresent에서는 `v1`을 이미 가진 노드가 레지스트리를 확인하지 않습니다.'
  - when: { atMost: 0, chosen: { next: tag } }
    text:
      en: '**A new tag works with either policy.** It starts a rollout, and no node has an outdated image with that name.'
      ko: '**태그를 바꾸면 정책과 상관없이 새 빌드가 실행됩니다.** 롤아웃이 시작되고, 그 이름으로 예전 이미지를 가진 노드도 없습니다.'
  - when: { atMost: 0, chosen: { policy: Always } }
    text:
      en: '**With Always, each node checked what `v1` points to now.** A new tag for every build is still safer, because you can roll back.'
      ko: '**Always에서는 노드가 `v1`이 지금 가리키는 이미지를 확인합니다.** 그래도 롤백하려면 빌드마다 새 태그를 쓰는 편이 안전합니다.'
real:
  en: Real nodes are replaced and clean up unused images, so the new build can appear when you least expect it.
  ko: 실제 노드는 교체되기도 하고 쓰지 않는 이미지를 지우기도 하므로, 새 빌드가 예상하지 못한 때에 실행될 수 있습니다.
source: https://kubernetes.io/docs/concepts/containers/images/#updating-images
files:
  hello.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: hello
    spec:
      replicas: 2
      selector:
        matchLabels:
          app: hello
      template:
        metadata:
          labels:
            app: hello
        spec:
          containers:
          - name: app
            image: team/hello:v1
            imagePullPolicy: IfNotPresent
  Dockerfile: |
    FROM nginx:1.27
    ARG BUILD=1
    ENV BUILD=$BUILD
