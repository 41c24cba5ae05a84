id: etcd-members
question:
  en: Are four etcd members safer than three?
  ko: etcd 멤버는 3개보다 4개가 더 안전할까요?
topic: cluster
background: chapter-control-plane/quorum
search:
  en:
    - why does etcd need an odd number of members
    - three or four etcd members
    - are two control plane nodes highly available
    - Raft majority
    - high availability of the control plane
    - is a cluster with 2, 3, 4 or 5 masters fault tolerant
  ko:
    - etcd는 왜 홀수로 구성하나요
    - etcd 3대와 4대의 차이
    - 컨트롤 플레인 2대로 이중화가 되나요
    - etcd를 짝수로 구성하면 안 되나요
    - Raft 합의
    - 컨트롤 플레인 고가용성
    - 컨트롤 플레인은 왜 3대인가요
cases:
  - id: quorum
    question:
      en: What happens when etcd loses quorum?
      ko: etcd가 과반수를 잃으면 어떻게 될까요?
    before: { lost: 1 }
    search:
      en:
        - what is quorum in etcd
        - 'etcdserver: request timed out'
      ko:
        - etcd 과반수란 무엇인가요
        - etcd가 과반수를 잃으면 어떻게 되나요
  - id: five
    question:
      en: How many failures can three or five etcd members survive?
      ko: etcd 멤버 3개와 5개는 장애를 몇 대까지 견딜까요?
    values: { members: 5 }
    search:
      en:
        - how many control plane nodes do I need
        - how many failures can etcd tolerate
        - three vs five master nodes
      ko:
        - 컨트롤 플레인 노드는 몇 대가 필요한가요
        - etcd는 장애를 몇 대까지 견디나요
        - etcd 3대와 5대 비교
lead:
  en: Each control plane machine runs one etcd member. Some machines lose power, and then kubectl tries to list Pods and create a ConfigMap.
  ko: 컨트롤 플레인 머신마다 etcd 멤버가 하나씩 실행됩니다. 일부 머신의 전원을 끈 뒤 kubectl로 Pod를 조회하고 ConfigMap을 만들어 봅니다.
start:
  nodes: [{ name: worker-1 }]
controls:
  - id: members
    sets: controlPlanes
    label: { en: etcd members, ko: etcd 멤버 수 }
    values: [3, 4, 5, 6]
    heading:
      en: ${{ members }} members
      ko: 멤버 ${{ members }}개
  - id: lost
    sets: steps
    label: { en: Machines that lose power, ko: 전원을 끌 머신 수 }
    default: 2
    heading:
      en: ${{ lost }} off
      ko: ${{ lost }}대 전원 꺼짐
    values:
      - name: 1
        steps:
          - fault: { kind: stop, target: cp-2, how: power }
      - name: 2
        steps:
          - fault: { kind: stop, target: cp-2 cp-3, how: power }
      - name: 3
        steps:
          - fault: { kind: stop, target: cp-1 cp-2 cp-3, how: power }
action:
  label: { en: Power off, ko: 전원 끄기 }
  steps:
    - control: lost
    - wait: 8s
duration: 1s
compare: { members: 4 }
measure:
  check:
    run: >-
      kubectl get pods >/dev/null 2>&1; listed=$?;
      kubectl create configmap test >/dev/null 2>&1;
      case $listed$? in 00) echo stored;; 11) echo failed;; *) echo partly;; esac
predict:
  values: { members: 4 }
  lead:
    en: We add a fourth member. Two machines lose power, as before.
    ko: 멤버를 4개로 늘립니다. 이번에도 머신 2대의 전원이 꺼집니다.
  text:
    en: Can kubectl create the ConfigMap now?
    ko: 이제 ConfigMap을 만들 수 있을까요?
  options:
    - id: stored
      text: { en: 'Yes, it works', ko: 만들 수 있음 }
      when: { equals: stored }
    - id: failed
      text: { en: 'No, it still fails', ko: 여전히 만들 수 없음 }
      when: { equals: failed }
picture:
  view: controlplane
sentences:
  - when: { equals: failed, chosen: { members: 4, lost: 2 } }
    outcome:
      en: Reads and writes stop
      ko: 읽기와 쓰기 중단
    tone: bad
    text:
      en: '**Four members are no safer than three.** The fourth raises the majority from two to three, so the second failure still stops reads and writes. Try five.'
      ko: '**멤버 4개는 3개보다 나을 것이 없습니다.** 과반수도 2개에서 3개로 늘어나므로 똑같이 두 번째 장애에서 읽기와 쓰기가 중단됩니다. 5개로 바꿔 보세요.'
  - when: { equals: failed, chosen: { members: 6, lost: 3 } }
    outcome:
      en: Reads and writes stop
      ko: 읽기와 쓰기 중단
    tone: bad
    text:
      en: '**Six members are no safer than five.** Exactly half is not a majority, which is why etcd clusters have an odd size.'
      ko: '**멤버 6개는 5개보다 나을 것이 없습니다.** 정확히 절반은 과반수가 아니므로 etcd는 홀수로 구성합니다.'
  - when: { equals: failed }
    outcome:
      en: Reads and writes stop
      ko: 읽기와 쓰기 중단
    tone: bad
    text:
      en: '**With ${{ lost }} of ${{ members }} members off, there is no majority.** Even `kubectl get` fails, but Pods on the workers keep running.'
      ko: '**멤버 ${{ members }}개 중 ${{ lost }}개를 잃으면 과반수가 되지 않습니다.** `kubectl get`조차 실패하지만 워커의 Pod는 계속 실행됩니다.'
  - when: { equals: stored, chosen: { members: [3, 4] } }
    outcome:
      en: Reads and writes work
      ko: 읽기와 쓰기 성공
    tone: good
    text:
      en: '**Three and four members both survive one failure.** Neither has another member to spare.'
      ko: '**멤버가 3개든 4개든 장애 1대는 견딥니다.** 어느 쪽도 그 이상은 견디지 못합니다.'
  - when: { equals: stored }
    outcome:
      en: Reads and writes work
      ko: 읽기와 쓰기 성공
    tone: good
    text:
      en: '**${{ members }} members can survive two failures.** It takes seven members to survive three.'
      ko: '**멤버 ${{ members }}개는 장애를 2대까지 견딥니다.** 3대까지 견디려면 멤버가 7개 필요합니다.'
real:
  en: etcd can also run on machines of its own, and a managed Kubernetes service chooses the number of members for you.
  ko: etcd를 별도의 머신에서 실행하기도 하며, 관리형 쿠버네티스에서는 제공 업체가 멤버 수를 정합니다.
source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
