id: first-pod
title:
  en: A container in a Pod
  ko: 컨테이너를 담는 Pod
minutes: 3
domains:
  - kcna/fundamentals
captions: state
background: chapter-why/cluster
about:
  en: Run nginx without choosing the machine.
  ko: 머신을 고르지 않고 nginx를 실행합니다.
tasks:
  - id: run
    text:
      en: Docker runs a container on your machine. Kubernetes runs it in a wrapper called a **Pod**, on one of several machines called **nodes**. The file in the editor replaces `docker run`. Press **Apply** below the file, and watch the nodes.
      ko: Docker는 컨테이너를 내 컴퓨터에서 실행합니다. 쿠버네티스는 컨테이너를 **Pod**에 담아 여러 머신, 즉 **노드** 중 한 곳에서 실행합니다. 편집기의 파일이 `docker run`인 셈입니다. 파일 아래의 **적용**을 누르고 노드를 지켜보세요.
    let:
      node:
        get: pod/web
        jsonpath: '{.spec.nodeName}'
    view: cluster
    open: pod
    check:
      - get: pod/web
        jsonpath: '{.spec.containers[0].image}'
        matches: (^|/)nginx(:|$)
        label:
          en: The Pod `web` uses the image `nginx`
          ko: Pod `web`의 이미지가 `nginx`입니다
      - ready: pod/web
        label:
          en: Its container is running
          ko: 컨테이너가 실행 중입니다
    solution:
      - apply: pod
    after:
      en: The green `web` is your Pod, on the node `${{ node }}`. That node was chosen by the **control plane**, which runs on the top node. Together, the four nodes form the **cluster**. You can ignore the other names on the map for now.
      ko: 노드 `${{ node }}`에 생긴 초록색 `web`이 방금 만든 Pod입니다. 실행할 곳은 맨 위 노드에 있는 **컨트롤 플레인**이 골랐습니다. 노드 4개를 합쳐 **클러스터**라고 합니다. 지도의 다른 이름은 아직 몰라도 됩니다.

  - id: logs
    text:
      en: 'This view shows the inside of the Pod, which wraps your container and has its own IP address. **kubectl** is to a cluster what `docker` is to one machine. Click this command to read the log: `kubectl logs web`'
      ko: 'Pod의 내부입니다. 컨테이너를 감싼 테두리가 Pod이고, IP 주소도 Pod가 가집니다. 클러스터에서는 `docker` 대신 **kubectl** 명령을 씁니다. 다음 명령을 클릭해 로그를 읽어 보세요: `kubectl logs web`'
    view: application
    inside: Pod/default/web
    check:
      - sent: ^GET \S+/pods/web/log
        response: ^2
        label:
          en: You have read the log of `web`
          ko: '`web`의 로그를 읽었습니다'
        found:
          en: You have not read it yet.
          ko: 아직 하지 않았습니다.
    solution:
      - run: kubectl logs web
    after:
      en: 'The terminal shows what nginx has printed since it started. You can type there too. For example, `kubectl get pods` lists your Pods.'
      ko: nginx가 시작된 뒤로 출력한 내용이 터미널에 나왔습니다. 터미널에 직접 입력해도 됩니다. 예를 들어 Pod 목록을 보는 명령은 `kubectl get pods`입니다.

  - id: delete
    text:
      en: 'Now remove the Pod, as `docker rm` removes a container. This time, type the command yourself: in **Terminal**, enter **kubectl delete pod web**, and watch the node.'
      ko: '`docker rm`으로 컨테이너를 지우듯 Pod를 삭제합니다. 이번에는 **터미널**에 **kubectl delete pod web** 명령을 직접 입력하고 노드를 지켜보세요.'
    hints:
      - en: 'You can also click this command to run it: `kubectl delete pod web`'
        ko: '다음 명령을 클릭해도 실행됩니다: `kubectl delete pod web`'
    view: cluster
    panel: terminal
    question:
      text:
        en: Will the Pod come back?
        ko: Pod가 다시 생길까요?
      observe:
        get: pods
        cel: items.size() > 0
      options:
        - value: 'true'
          text:
            en: Yes
            ko: 예
        - value: 'false'
          text:
            en: No
            ko: 아니요
    check:
      - get: pod/web
        fails: true
        label:
          en: The Pod `web` is gone
          ko: Pod `web`이 없어졌습니다
    for: 2s
    solution:
      - run: kubectl delete pod web --wait=false
    after:
      en: The node is empty again. Nothing replaces a Pod that you created directly, not even when its node fails. The next lesson solves that.
      ko: 노드가 다시 비었습니다. 직접 만든 Pod는 삭제되거나 노드가 고장 나도 아무도 다시 만들어 주지 않습니다. 다음 수업에서 이 문제를 해결합니다.
    result:
      view: cluster
      show: workers
files:
  pod: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: web
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
