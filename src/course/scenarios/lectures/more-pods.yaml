id: more-pods
title:
  en: Components, Pods, and tags
  ko: 구성 요소, Pod, 태그
about:
  en: The rest of the cluster’s architecture, what a Pod’s containers share, and when a node pulls an image again.
  ko: 클러스터의 나머지 구성 요소, 한 Pod의 컨테이너가 함께 쓰는 것, 노드가 이미지를 다시 받는 조건을 알아봅니다.
chapters:
  - title: { en: The components, ko: 구성 요소 }
    parts: []
    start:
      nodes: [name: worker-1, name: worker-2]
    steps:
      - id: api-server
        kind: tour
        light: [kube-apiserver, etcd]
        remarks:
          etcd: { en: stores objects, ko: 오브젝트 저장 }
          kube-apiserver: { en: checks requests, ko: 요청 검사 }
        until: { run: kubectl get --raw /readyz/etcd, equals: ok }
        text:
          en: '**kubectl talks to the API server.** It checks each object, and stores it in etcd.'
          ko: '**kubectl의 요청은 API 서버가 받습니다.** 오브젝트를 검사한 뒤 etcd에 저장합니다.'
        prose:
          en: 'The Apply button does the same as `kubectl apply`: it creates the object, or updates it if it exists. The request goes to the **API server** (`kube-apiserver`), which checks who you are and whether the manifest is valid. A line connects it to **etcd**, the database where it keeps every object. The scheduler, controllers, and kubelets also coordinate through the API server.'
          ko: 적용 버튼은 `kubectl apply`와 같습니다. 오브젝트가 없으면 만들고 있으면 고칩니다. 요청은 **API 서버**(`kube-apiserver`)가 받아서, 누가 보냈는지와 형식이 맞는지를 검사합니다. 통과한 오브젝트는 선으로 이어진 데이터베이스 **etcd**에 저장합니다. 스케줄러, 컨트롤러, kubelet도 서로 직접 연락하지 않고 API 서버를 거쳐 일을 주고받습니다.

      - id: running
        kind: tour
        takes: 30s
        parts: [kubelet, kube-apiserver]
        do:
          - apply: web
          - wait: 10s
        hop: running
        until: { ready: pod/web, jsonpath: '{.status.phase}', equals: Running }
        text:
          en: '**You write a Pod’s `spec`, and the kubelet reports its `status`.** That is where Running comes from.'
          ko: '**`spec`은 내가 적고, `status`는 kubelet이 보고합니다.** Running도 이 보고에서 나옵니다.'
        prose:
          en: 'We apply a Pod, and a message travels from its kubelet to the API server: the container has started. It is stored in the Pod’s **status**. The `spec` that you wrote says what you want, and the status says how things really are. `kubectl get pods` shows you this report.'
          ko: Pod를 적용하면 잠시 뒤 kubelet에서 API 서버로 메시지가 갑니다. 컨테이너가 시작되었다는 보고입니다. 이 내용은 Pod의 **status**에 저장됩니다. 내가 적은 `spec`이 원하는 상태라면, status는 실제 상태입니다. `kubectl get pods`가 보여 주는 것이 바로 이 보고입니다.

      - id: components
        kind: tour
        light: [kube-controller-manager, kube-proxy, coredns, cni]
        remarks:
          kube-controller-manager: { en: replaces Pods, ko: Pod 개수 유지 }
          kube-proxy: { en: sets up Services, ko: Service 경로 설정 }
          cni: { en: connects Pods, ko: Pod 연결 }
          coredns: { en: looks up names, ko: 이름으로 주소 찾기 }
        until:
          {
            run: kubectl get pods -n kube-system,
            matches: '(?s)coredns.*kube-controller-manager.*kube-proxy',
          }
        text:
          en: '**Four more components complete the cluster’s architecture.** Each has one job.'
          ko: '**클러스터에는 구성 요소가 4개 더 있습니다.** 저마다 맡은 일이 다릅니다.'
        prose:
          en: 'For now, you only need to recognize the highlighted ones. The **controller manager** creates and replaces a Deployment’s Pods. On each node, kube-proxy sets up the routes from Services to Pods. The other two are **add-ons**, which run as ordinary Pods: a network plugin (CNI) gives Pods their IP addresses, and CoreDNS turns names into addresses.'
          ko: 강조된 것들은 일단 이름만 익혀 두세요. **컨트롤러 매니저**는 Deployment의 Pod를 만들고 개수를 유지합니다. kube-proxy는 노드마다 Service에서 Pod로 가는 길을 설정합니다. 나머지 둘은 일반 Pod로 실행되는 **애드온**입니다. 네트워크 플러그인(CNI)은 Pod에 IP 주소를 주고, CoreDNS는 이름으로 주소를 찾아 줍니다.

  - title: { en: Inside the Pod, ko: Pod의 내부 }
    start:
      cluster: small
      steps:
        - apply: with-cache
        - wait: 15s
    steps:
      - id: pod
        kind: tour
        inside: Pod/default/web
        until:
          {
            run: kubectl get pod web && kubectl exec web -c cache -- redis-cli -h localhost ping,
            matches: '(?s)2/2.*PONG',
          }
        text:
          en: '**What is the difference between a Pod and a container?** A Pod’s containers share one node and one IP address.'
          ko: '**Pod와 컨테이너는 어떻게 다를까요?** 한 Pod의 컨테이너들은 노드와 IP 주소를 함께 씁니다.'
        prose:
          en: 'Most Pods hold one container, but this version of the shop has two: `nginx` and `cache`. The frame around them is the Pod. Its containers always run on the same node, and share one **IP address**, their number on the network. Both are ready for work, which `kubectl get pods` prints as `READY 2/2`.'
          ko: Pod에는 보통 컨테이너가 1개지만, 이번 쇼핑몰에는 `nginx`와 `cache` 2개를 넣었습니다. 둘을 감싼 테두리가 Pod입니다. 한 Pod의 컨테이너는 늘 같은 노드에서 실행되고, 네트워크상의 번호인 **IP 주소**도 하나를 함께 씁니다. `kubectl get pods`에 나오는 `READY 2/2`는 컨테이너 2개 중 2개가 준비되었다는 뜻입니다.

  - title: { en: Tags, ko: 태그 }
    start:
      nodes: [name: worker-1, name: worker-2]
      steps:
        - run: kubectl create deployment web --image=nginx:1.27 --replicas=2
        - wait: 10s
    steps:
      - id: tags
        kind: tour
        show: image
        subject: Deployment/default/web
        do:
          - run: kubectl delete pods --all --wait=false
          - wait: 10s
        until: { run: kubectl get events | grep -c 'already present', equals: 2 }
        text:
          en: '**A tag names a version of an image.** `imagePullPolicy` decides whether a node asks for it again.'
          ko: '**태그는 이미지의 버전 이름입니다.** 다시 받을지는 `imagePullPolicy`가 정합니다.'
        prose:
          en: The shop runs `nginx:1.27`, where `1.27` is the **tag**. We replace both Pods, and neither node asks the registry, because each has an image with that tag. That is the usual **pull policy**, `IfNotPresent`. If you leave out the tag, you get `latest`, whose content can change any day. The policy then defaults to `Always`, and the node asks at every start.
          ko: '`nginx:1.27`에서 콜론 뒤의 `1.27`이 **태그**입니다. Pod 2개를 교체했는데 두 노드 모두 레지스트리에 묻지 않았습니다. 같은 태그가 캐시에 있으면 그대로 쓰는 **pull 정책**인 `IfNotPresent` 때문입니다. 태그를 생략하면 `latest`가 됩니다. 내용이 언제든 바뀔 수 있어, 이때는 시작할 때마다 확인하는 `Always`가 기본값입니다.'

  - title: { en: Your own image, ko: 내 이미지 }
    start:
      nodes: [name: worker-1, name: worker-2]
      steps:
        - run: printf 'FROM nginx:1.27\nRUN touch /shop\n' | docker build -t team/shop:v1 -
        - run: kubectl create deployment web --image=team/shop:v1 --replicas=2
        - wait: 20s
    steps:
      - id: only-local
        kind: tour
        takes: 30s
        show: image
        subject: Deployment/default/web
        until: { run: kubectl get events | grep -c 'Failed to pull.*team/shop', atLeast: 2 }
        text:
          en: '**Nodes don’t look on your computer.** They try their cache and the registry.'
          ko: '**노드는 내 컴퓨터를 보지 않습니다.** 자기 캐시와 레지스트리만 찾아봅니다.'
        prose:
          en: We have built `team/shop:v1` and deployed it without a push. Each node looked in its cache, then asked the registry, and found nothing. The only copy is on your computer, where no node looks. The exception is a local cluster that shares Docker’s images, as in Docker Desktop.
          ko: 직접 빌드한 `team/shop:v1`을 push하지 않고 배포했습니다. 노드는 자기 캐시를 보고 레지스트리에도 물었지만 찾지 못했습니다. 이미지는 내 컴퓨터에만 있고, 노드는 그곳을 볼 수 없습니다. Docker Desktop처럼 Docker와 이미지를 함께 쓸 수 있는 로컬 클러스터는 예외입니다.
files:
  web: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: web
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
  with-cache: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: web
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
        - name: cache
          image: redis:7
