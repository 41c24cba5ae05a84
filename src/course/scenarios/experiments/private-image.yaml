id: private-image
question:
  en: Why can’t my Pods pull from a private registry?
  ko: 비공개 레지스트리의 이미지를 왜 받지 못할까요?
topic: deploying
background: more-config/pull-secret
search:
  en:
    - how do I use imagePullSecrets
    - ImagePullBackOff with a private image
    - 401 Unauthorized when pulling an image
    - no basic auth credentials
    - docker login works but the Pod cannot pull
    - kubectl create secret docker-registry
    - regcred does not work
    - give the cluster my registry credentials
    - authenticate to Harbor, ECR or GHCR
    - use a private Docker Hub repository
  ko:
    - imagePullSecrets 사용법
    - 프라이빗 레지스트리 인증 설정
    - 프라이빗 이미지가 ImagePullBackOff
    - 사설 레지스트리에서 pull이 안 돼요
    - 이미지를 받을 때 401 Unauthorized
    - docker login을 했는데 Pod는 인증에 실패해요
    - docker-registry 시크릿 만들기
    - 사내 레지스트리 로그인
    - Harbor ECR 인증 오류
    - 도커 허브 비공개 저장소 사용하기
cases:
  - id: namespace
    question:
      en: Why is my image pull Secret not found?
      ko: imagePullSecrets에 적은 Secret을 왜 찾지 못할까요?
    before: { secret: regcred }
    values: { secret: regcred, namespace: dev }
    search:
      en:
        - FailedToRetrieveImagePullSecret
        - the pull secret is in another namespace
      ko:
        - 이미지 풀 시크릿의 네임스페이스
        - regcred가 적용되지 않아요
lead:
  en: You pushed a private image and saved the registry’s password in the Secret `regcred`.
  ko: 비공개 이미지를 push하고, 레지스트리 비밀번호를 `regcred` Secret에 저장했습니다.
start:
  nodes: [name: worker-1, name: worker-2]
  steps:
    - run: docker build -t team/private:v1 .
    - run: docker login -u me -p example
    - run: docker push team/private:v1
    - run: kubectl create namespace dev
    - run: kubectl create secret docker-registry regcred -n ${{ namespace }} --docker-username=me --docker-password=example
controls:
  - id: secret
    path: spec.template.spec.imagePullSecrets
    values:
      - { name: none, label: { en: none, ko: 없음 }, absent: true }
      - { name: regcred, to: [name: regcred] }
  - id: policy
    path: spec.template.spec.containers[0].imagePullPolicy
    values: [IfNotPresent, Always]
  - id: namespace
    sets: variable
    label: { en: The Secret’s namespace, ko: Secret의 네임스페이스 }
    values: [default, dev]
action:
  label: { en: Deploy, ko: 배포 }
  steps:
    - apply: hello.yaml
duration: 20s
measure:
  picture: running
  text: { en: '${{ value }} of 2 Pods running', ko: 'Pod 2개 중 ${{ value }}개 실행 중' }
goal:
  text: { en: both Pods run, ko: Pod 2개 모두 실행 }
  when: { atLeast: 2 }
  solution: { secret: regcred }
picture:
  show: image
  subject: Deployment/default/hello
sentences:
  - when: { picture: cause, equals: secret, chosen: { secret: none } }
    text:
      en: '**The nodes have no credentials.** `docker login` applies only to your computer, and a Secret is used only if `imagePullSecrets` lists it.'
      ko: '**노드에는 인증 정보가 없습니다.** `docker login`은 내 컴퓨터에만 적용되고, Secret은 `imagePullSecrets`에 적어야 쓰입니다.'
  - when: { picture: cause, equals: secret, chosen: { namespace: dev } }
    text:
      en: '**The Secret must be in the same namespace as the Pods.** Create one in each namespace that uses the registry.'
      ko: '**Secret은 Pod와 같은 네임스페이스에 있어야 합니다.** 레지스트리를 쓰는 네임스페이스마다 하나씩 만드세요.'
  - when: { picture: cause, equals: unlocked }
    text:
      en: '**Each kubelet logs in with the Secret that the Pod lists.** You can also list it on a ServiceAccount, whose new Pods then inherit it.'
      ko: '**kubelet이 Pod에 적힌 Secret으로 로그인합니다.** ServiceAccount에 적어 두면 그 계정을 쓰는 새 Pod에 자동으로 들어갑니다.'
real:
  en: A cloud’s nodes can often pull from that cloud’s own registry without a Secret.
  ko: 클라우드의 노드는 같은 클라우드의 레지스트리에서 Secret 없이 이미지를 받을 수 있는 경우가 많습니다.
source: https://kubernetes.io/docs/concepts/containers/images/#using-a-private-registry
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
          imagePullSecrets: [{name: regcred}]
          containers:
          - name: app
            image: team/private:v1
            imagePullPolicy: IfNotPresent
  Dockerfile: |
    FROM nginx:1.27
