id: service-types
question:
  en: How do ClusterIP, NodePort, and LoadBalancer differ?
  ko: ClusterIP, NodePort, LoadBalancer는 어떻게 다를까요?
topic: network
search:
  en:
    - difference between ClusterIP, NodePort and LoadBalancer
    - NodePort vs LoadBalancer
    - ClusterIP vs NodePort
    - which Service type should I use
    - how do I expose my app to the internet
    - access a Service from outside the cluster
    - cannot open my app in the browser
    - why can't I reach the ClusterIP from my laptop
    - my Service has no external IP
    - EXTERNAL-IP is none
    - difference between port, targetPort and nodePort
    - what is a NodePort
    - make my website publicly accessible
    - cannot reach my Service on localhost
  ko:
    - ClusterIP NodePort LoadBalancer 차이
    - 노드포트와 로드밸런서 차이
    - 서비스 타입 종류
    - 어떤 Service 타입을 써야 하나요
    - 앱을 외부에 노출하는 방법
    - 클러스터 밖에서 서비스에 접속하기
    - 브라우저에서 앱에 접속이 안 돼요
    - 내 컴퓨터에서 ClusterIP로 접속이 안 돼요
    - EXTERNAL-IP가 none으로 나와요
    - port targetPort nodePort 차이
    - 노드포트가 뭔가요
    - 외부 IP 할당
    - 인터넷에 서비스 공개하기
    - localhost로 접속이 안 돼요
cases:
  - id: ingress
    question:
      en: How does an Ingress differ from the Service types?
      ko: Ingress는 Service 타입과 어떻게 다를까요?
    values: { ingress: added }
    search:
      en:
        - Ingress vs LoadBalancer vs NodePort
        - difference between an Ingress and a Service
        - do I need an Ingress or a load balancer
        - what does an Ingress add to a Service
      ko:
        - 인그레스와 로드밸런서의 차이
        - Ingress와 Service의 차이
        - Service가 있는데 Ingress는 왜 필요한가요
        - 노드포트나 로드밸런서 대신 인그레스를 쓰는 이유
background: chapter-ingress/load-balancer
lead:
  en: Three clients call one Service, from the internet, from the nodes’ network, and from a Pod.
  ko: 인터넷, 노드 네트워크, Pod에 있는 세 클라이언트가 같은 Service를 호출합니다.
start:
  steps:
    - run: kubectl create deployment web --image=nginx:1.27
    - run: kubectl run client --image=busybox:1.36 -- sleep 86400
    - run: kubectl rollout status deploy/web
controls:
  - id: type
    path: spec.type
    values: [ClusterIP, NodePort, LoadBalancer]
  - id: target
    path: spec.ports[0].targetPort
    values: [80, 8080]
  - id: ingress
    sets: steps
    label: Ingress
    values:
      - { name: none, label: { en: none, ko: 없음 }, steps: [] }
      - name: added
        label: { en: added, ko: 추가 }
        steps:
          - run: minikube addons enable ingress
          - run: kubectl create ingress web --class=nginx --rule='web.example/*=web:80'
          - wait: 30s
action:
  label: { en: Create the Service, ko: Service 만들기 }
  steps:
    - apply: service.yaml
    - control: ingress
duration: 10s
measure:
  picture: reached
  text: { en: '${{ value }} of 3 can connect', ko: '3곳 중 ${{ value }}곳에서 접속' }
compare: { type: LoadBalancer }
predict:
  values: { type: NodePort }
  lead:
    en: We change the type to NodePort. The nodes have only private IP addresses.
    ko: 타입을 NodePort로 바꿉니다. 노드에는 사설 IP 주소만 있습니다.
  text:
    en: How many of the three clients can connect?
    ko: 클라이언트 3곳 중 몇 곳에서 접속할 수 있을까요?
  options:
    - id: one
      text: { en: One, ko: 1곳 }
      when: { equals: 1 }
    - id: two
      text: { en: Two, ko: 2곳 }
      when: { equals: 2 }
    - id: three
      text: { en: All three, ko: 3곳 모두 }
      when: { equals: 3 }
picture:
  show: service
  subject: Service/default/web
sentences:
  - when: { picture: cause, equals: targetPort }
    outcome: { en: No client can connect, ko: 어디서도 접속 불가 }
    tone: bad
    text:
      en: '**No Service type helps if targetPort is wrong.** You can choose any `port`, but `targetPort` must be the port that the app listens on.'
      ko: '**targetPort가 틀리면 어떤 타입도 소용없습니다.** `port`는 자유롭게 정해도 되지만, `targetPort`는 앱이 리슨하는 포트여야 합니다.'
  - when: { atLeast: 2, chosen: { ingress: added } }
    outcome: { en: Reachable by Ingress, ko: Ingress로도 접속 }
    text:
      en: '**An Ingress is not a Service type, but an HTTP router in front of Services.** Its controller calls from inside, so ClusterIP is enough.'
      ko: '**Ingress는 Service 타입이 아니라 Service 앞의 HTTP 라우터입니다.** 컨트롤러가 클러스터 안에서 호출하므로 ClusterIP로 충분합니다.'
  - when: { equals: 1, chosen: { type: ClusterIP } }
    text:
      en: '**A ClusterIP works only inside the cluster.** It is the default type, and is all that you need for calls between Pods.'
      ko: '**ClusterIP는 클러스터 안에서만 접속할 수 있습니다.** 기본 타입이며, Pod끼리 통신할 때는 이것으로 충분합니다.'
  - when: { equals: 2, chosen: { type: NodePort } }
    text:
      en: '**NodePort also opens a port on every node.** Anyone who can reach a node can connect, but these nodes have no public IP.'
      ko: '**NodePort는 클러스터 IP에 더해 노드마다 포트를 하나씩 엽니다.** 노드에 접근할 수 있으면 누구나 접속하지만, 이 노드들에는 공인 IP가 없습니다.'
  - when: { equals: 3 }
    text:
      en: '**Each type builds on the previous one.** A LoadBalancer Service gets an external IP, and still has a node port and a cluster IP.'
      ko: '**각 타입은 앞 타입에 입구를 하나씩 더합니다.** LoadBalancer는 외부 IP를 받고, 노드 포트와 클러스터 IP도 그대로 가집니다.'
real:
  en: Without a cloud provider or an add-on such as MetalLB, a LoadBalancer’s external IP stays pending.
  ko: 클라우드 제공자나 MetalLB 같은 애드온이 없으면 LoadBalancer의 외부 IP는 pending 상태로 남습니다.
source: https://kubernetes.io/docs/concepts/services-networking/service/#publishing-services-service-types
files:
  service.yaml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      type: ClusterIP
      ports:
      - port: 80
        targetPort: 80
      selector:
        app: web
