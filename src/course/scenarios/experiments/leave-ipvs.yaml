id: leave-ipvs
question:
  en: Does switching from ipvs to nftables cause downtime?
  ko: ipvs에서 nftables로 바꾸면 서비스가 중단될까요?
topic: network
background: chapter-proxy/nftables
search:
  en:
    - migrate kube-proxy from ipvs to nftables
    - ipvs is deprecated, how do I switch
    - Services time out after changing the kube-proxy mode
    - is it safe to restart kube-proxy
  ko:
    - kube-proxy를 ipvs에서 nftables로 마이그레이션
    - kube-proxy 모드를 바꾼 뒤 타임아웃이 나요
    - kube-proxy를 재시작해도 괜찮나요
lead:
  en: You edit kube-proxy’s ConfigMap and restart it while users send requests. The extra Services are only assumed, and affect only its sync times.
  ko: 사용자가 요청을 보내는 동안 kube-proxy의 ConfigMap을 고치고 재시작합니다. 추가 Service는 실제로 만들지 않고 동기화 시간에만 반영합니다.
start:
  cluster: small
  steps:
    - mode: ipvs
    - run: kubectl -n kube-system set env ds/kube-proxy KUBARIUM_ASSUMED_SERVICES=${{ services }}
    - run: kubectl create deployment shop --image=nginx:1.27 --replicas=2
    - run: kubectl expose deployment shop --port=80 --type=LoadBalancer
    - wait: 25s
    - { load: 203.0.113.10, perSecond: 1 }
    - wait: 10s
controls:
  - id: services
    sets: variable
    label: { en: Extra Services (assumed), ko: 추가 Service 수(가정) }
    values:
      - name: 0
        heading: { en: A small cluster, ko: 작은 클러스터 }
      - name: 10000
        label: '10,000'
        heading: { en: 'Assuming 10,000 more Services', ko: 'Service가 10,000개 더 있다고 가정' }
  - id: mode
    sets: variable
    label: { en: Mode after the restart, ko: 재시작 후 모드 }
    heading: ${{ mode }}
    values: [nftables, ipvs]
action:
  label: { en: Restart kube-proxy, ko: kube-proxy 재시작 }
  steps:
    - run: >-
        kubectl -n kube-system get cm kube-proxy -o yaml
        | sed 's/mode: .*/mode: ${{ mode }}/' | kubectl replace -f -
    - run: kubectl -n kube-system rollout restart ds/kube-proxy
    - run: kubectl -n kube-system rollout status ds/kube-proxy --timeout=20s
duration: 170s
compare: { services: 10000 }
measure: failedRequests
picture:
  view: cluster
  show: workers
  select: Deployment/default/shop
sentences:
  - when: { atLeast: 60 }
    tone: bad
    text:
      en: '**The rollout finishes in seconds, but requests fail for about two and a half minutes.** kube-proxy deletes the ipvs rules before it writes the new ones, so switch one drained node at a time.'
      ko: '**롤아웃은 몇 초 만에 끝나지만 요청은 2분 30초쯤 실패합니다.** kube-proxy가 ipvs 규칙부터 지우고 새 규칙을 쓰기 때문입니다. 노드를 하나씩 드레인한 뒤 바꾸세요.'
  - when: { atMost: 0, chosen: { mode: ipvs } }
    tone: good
    text:
      en: '**A restart in the same mode loses nothing.** The rules stay in the kernel while kube-proxy is away.'
      ko: '**같은 모드로 재시작하면 요청이 실패하지 않습니다.** kube-proxy가 없는 동안에도 규칙은 커널에 남아 있습니다.'
  - when: { atMost: 3 }
    tone: good
    text:
      en: '**Each node has no rules for only milliseconds.** A test in a small cluster will rarely show the gap.'
      ko: '**노드에 규칙이 없는 시간은 수십 밀리초뿐입니다.** 작은 클러스터에서 시험하면 이 공백을 놓치기 쉽습니다.'
real:
  en: The time depends on the machine. In a published test with 10,000 Services, new connections failed for 113 seconds.
  ko: 걸리는 시간은 머신마다 다릅니다. Service 10,000개로 측정해 공개한 실험에서는 새 연결이 113초 동안 실패했습니다.
source: https://github.com/The-DevOps-Daily/kube-proxy-ipvs-to-nftables
