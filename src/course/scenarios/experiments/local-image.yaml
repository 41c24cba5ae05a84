id: local-image
question:
  en: Why can’t the cluster find the image that I built?
  ko: 내가 빌드한 이미지를 왜 클러스터가 찾지 못할까요?
topic: deploying
background: chapter-pods/registry
search:
  en:
    - how do I use a local Docker image
    - ImagePullBackOff with a locally built image
    - what does ImagePullBackOff mean
    - ErrImagePull
    - ErrImageNeverPull
    - pull access denied, repository does not exist
    - docker images shows it but the Pod cannot pull it
    - failed to pull image
    - minikube image load
    - kind load docker-image
    - do I need to push my image to a registry
    - imagePullPolicy Never vs IfNotPresent
    - the image exists on my laptop but is not found
  ko:
    - 로컬 도커 이미지 사용하기
    - 로컬에서 빌드한 이미지가 ImagePullBackOff
    - ImagePullBackOff 원인과 해결
    - ErrImagePull 에러
    - ErrImageNeverPull 에러
    - 이미지를 가져오지 못해요
    - docker images에는 있는데 이미지를 못 찾아요
    - 이미지 풀 실패
    - minikube에서 로컬 이미지 쓰기
    - kind에 이미지 올리기
    - 레지스트리 없이 배포할 수 있나요
    - imagePullPolicy Never는 언제 쓰나요
    - 내 컴퓨터에 있는 이미지를 못 찾아요
lead:
  en: You built `team/hello:v1` with Docker on your computer, and now you deploy it.
  ko: 내 컴퓨터에서 Docker로 `team/hello:v1`을 빌드한 뒤 배포합니다.
start:
  nodes: [name: worker-1, name: worker-2]
  steps:
    - run: docker build -t team/hello:v1 .
controls:
  - id: policy
    path: spec.template.spec.containers[0].imagePullPolicy
    values: [IfNotPresent, Always, Never]
  - id: copy
    sets: steps
    label: { en: After the build, ko: 빌드한 다음 }
    values:
      - { name: nothing, label: { en: do nothing, ko: 그대로 두기 }, steps: [] }
      - { name: push, label: docker push, steps: [run: 'docker push team/hello:v1'] }
      - {
          name: load,
          label: minikube image load,
          steps: [run: 'minikube image load team/hello:v1'],
        }
action:
  label: { en: Deploy, ko: 배포 }
  steps:
    - control: copy
    - apply: hello.yaml
duration: 20s
measure:
  picture: running
  text: { en: '${{ value }} of 2 Pods running', ko: 'Pod 2개 중 ${{ value }}개 실행 중' }
goal:
  text: { en: both Pods run, ko: Pod 2개 모두 실행 }
  when: { atLeast: 2 }
  solution: { copy: load }
predict:
  values: { copy: push }
  lead:
    en: We run `docker push` before we deploy, and copy nothing to the nodes.
    ko: 배포하기 전에 `docker push`를 실행합니다. 노드에는 아무것도 복사하지 않습니다.
  text:
    en: How many of the two Pods run now?
    ko: 이제 Pod 2개 중 몇 개가 실행될까요?
  options:
    - id: none
      text: { en: Neither, ko: 0개 }
      when: { equals: 0 }
    - id: one
      text: { en: One, ko: 1개 }
      when: { equals: 1 }
    - id: both
      text: { en: Both, ko: 2개 }
      when: { equals: 2 }
picture:
  show: image
  subject: Deployment/default/hello
sentences:
  - when: { picture: cause, equals: onlyLocal }
    text:
      en: '**The image exists only on your computer.** A node can get an image from its own cache or from a registry, but not from your Docker.'
      ko: '**이미지가 내 컴퓨터에만 있습니다.** 노드는 자기 캐시나 레지스트리에서만 이미지를 찾고, 내 Docker는 보지 않습니다.'
  - when: { picture: cause, equals: never }
    text:
      en: '**Never means that the image must already be on the node.** A copy on your computer or in a registry does not count.'
      ko: '**Never를 쓰려면 이미지가 노드에 미리 있어야 합니다.** 내 컴퓨터나 레지스트리에 있는 이미지는 쓰지 않습니다.'
  - when: { picture: cause, equals: alwaysAsks }
    text:
      en: '**The nodes have the image, but Always makes them check the registry.** Always is also the default for the `latest` tag.'
      ko: '**노드에 이미지가 있어도 Always는 레지스트리를 확인합니다.** `latest` 태그를 쓰면 기본값이 Always입니다.'
  - when: { picture: cause, equals: loaded }
    text:
      en: '**Loading copies the image into each node’s cache.** No registry is needed, but you must load it again after every build.'
      ko: '**load는 이미지를 각 노드의 캐시에 복사합니다.** 레지스트리는 필요 없지만, 빌드할 때마다 다시 load해야 합니다.'
  - when: { picture: cause, equals: pulled }
    text:
      en: '**After the push, each node can pull the image.** This works on any cluster that has access to the registry.'
      ko: '**push하고 나면 각 노드가 이미지를 받아 올 수 있습니다.** 레지스트리에 접근할 수 있는 클러스터라면 어디서나 쓸 수 있는 방법입니다.'
real:
  en: Some local clusters, such as Docker Desktop’s, can share Docker’s images, so a build alone is enough.
  ko: Docker Desktop처럼 Docker와 이미지를 공유하는 로컬 클러스터에서는 빌드만 해도 실행될 수 있습니다.
source: https://kubernetes.io/docs/concepts/containers/images/#pre-pulled-images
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
