id: one-machine
question:
  en: What if a machine fails?
  ko: 머신 한 대가 고장 나면 어떻게 될까요?
topic: cluster
search:
  en:
    - single point of failure
    - is one machine enough
  ko:
    - 단일 장애점
    - 머신 한 대로 충분한가요
lead:
  en: You ask Kubernetes for three copies of a shop, each in its own Pod. Then the machine `worker-1` loses power, and nobody comes to fix it.
  ko: 쇼핑몰 앱을 Pod 3개로 실행해 달라고 쿠버네티스에 요청했습니다. 그런데 `worker-1` 머신의 전원이 나가고, 고치러 오는 사람도 없습니다.
background: chapter-why/desired-state
start:
  steps:
    - run: kubectl create deployment shop --image=nginx:1.27 --replicas=3
    - run: kubectl expose deployment shop --port=80 --type=LoadBalancer
    - wait: 15s
    - { load: 203.0.113.10, perSecond: 2 }
    - wait: 15s
controls:
  - id: machines
    sets: nodes
    label: { en: Machines, ko: 머신 수 }
    values:
      - { name: 1, to: cpu=4, heading: { en: 1 machine, ko: 머신 1대 } }
      - { name: 2, to: cpu=4;cpu=4, heading: { en: 2 machines, ko: 머신 2대 } }
      - { name: 3, to: cpu=4;cpu=4;cpu=4, heading: { en: 3 machines, ko: 머신 3대 } }
  - id: minutes
    sets: steps
    label: { en: Time since the failure, ko: 고장 후 지난 시간 }
    heading: { en: '${{ minutes }} minutes later', ko: '${{ minutes }}분 뒤' }
    default: 7
    values:
      - { name: 2, label: { en: 2 minutes, ko: 2분 }, steps: [wait: 110s] }
      - { name: 7, label: { en: 7 minutes, ko: 7분 }, steps: [wait: 410s] }
action:
  label: { en: Cut the power, ko: 전원 끄기 }
  steps:
    - fault: { kind: stop, target: worker-1, how: power }
    - control: minutes
measure:
  picture: ready
  text: { en: '${{ value }} of 3 running', ko: '3개 중 ${{ value }}개 실행 중' }
compare: { machines: 3 }
predict:
  values: { machines: 3 }
  lead:
    en: Now the three copies run on three machines, and one machine fails.
    ko: 이번에는 Pod 3개를 머신 3대에서 실행합니다. 그중 1대가 고장 납니다.
  text:
    en: How many copies are running seven minutes later?
    ko: 7분 뒤에는 몇 개가 실행 중일까요?
  options:
    - id: none
      text: { en: None, ko: 0개 }
      when: { equals: 0 }
    - id: two
      text: { en: Two, ko: 2개 }
      when: { equals: 2 }
    - id: three
      text: { en: All three, ko: 3개 }
      when: { equals: 3 }
picture:
  view: cluster
  show: workers
  parts: []
  # This keeps each Pod's own card, which the question counts. What users get is below the map.
  light: [worker-1]
  # These leave out the dead node's taint, which a beginner has not met yet.
  focus: [Node/worker-1]
  hide: [taint]
sentences:
  - when: { equals: 0 }
    tone: bad
    text:
      en: '**Three copies on one machine all stop together.** Kubernetes has nowhere to start new ones, so the shop stays down.'
      ko: '**한 머신에 모여 있는 Pod 3개는 한꺼번에 중지됩니다.** 새 Pod를 실행할 곳도 없으니 쇼핑몰은 복구되지 않습니다.'
  - when: { atMost: 2 }
    tone: warning
    text:
      en: '**Some requests fail for almost a minute, and then the other copies take them all.** Kubernetes gives the machine about five minutes to come back before it replaces anything.'
      ko: '**1분 가까이 일부 요청이 실패한 뒤로는 다른 머신의 Pod가 모두 받습니다.** 쿠버네티스는 머신이 돌아오기를 5분쯤 기다린 뒤에 새 Pod를 만듭니다.'
  - when: { equals: 3 }
    tone: good
    text:
      en: '**You asked for three, so Kubernetes replaced what was lost on a machine that still works.** It first waited about five minutes for the machine, but requests failed for less than one.'
      ko: '**3개를 요청했으므로 쿠버네티스가 모자란 만큼 다른 머신에서 새로 실행했습니다.** 그 전에 머신이 돌아오기를 5분쯤 기다렸지만, 요청이 실패한 시간은 1분이 안 됩니다.'
real:
  en: Kubernetes itself runs on a separate machine here. If that were the one to fail, nothing would be replaced.
  ko: 여기서 쿠버네티스 자체는 별도의 머신에서 실행됩니다. 그 머신이 고장 나면 새 Pod도 만들어지지 않습니다.
source: https://kubernetes.io/docs/concepts/architecture/self-healing/
