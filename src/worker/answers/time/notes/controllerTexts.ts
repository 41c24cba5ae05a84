/** The sentences of the notes on what creates, places and replaces Pods. */
export const CONTROLLER_NOTES = {
  scalesUp: {
    tone: 'neutral',
    en: '**The autoscaler goes from {{from}} to {{to}}.** {{metric}} is at {{value}}, above the target.',
    ko: '**오토스케일러가 {{from}}개에서 {{to}}개로 늘립니다.** {{metric}} 값이 {{value}}, 목표보다 높습니다.',
  },
  scalesDown: {
    tone: 'neutral',
    en: '**The autoscaler goes from {{from}} to {{to}}.** {{metric}} is at {{value}}, below the target.',
    ko: '**오토스케일러가 {{from}}개에서 {{to}}개로 줄입니다.** {{metric}} 값이 {{value}}, 목표보다 낮습니다.',
  },
  withinTarget: {
    tone: 'neutral',
    en: '**The autoscaler sees no need for more Pods.** {{metric}} is at {{value}}, and the target is {{target}}.',
    ko: '**오토스케일러는 Pod를 늘릴 필요가 없다고 판단합니다.** {{metric}} 값은 {{value}}, 목표는 {{target}}입니다.',
  },
  scaleCapped: {
    tone: 'warning',
    en: '**The load calls for {{wanted}} Pods,** but the maximum is {{to}}.',
    ko: '**부하로는 Pod {{wanted}}개가 필요합니다.** 하지만 최대 {{to}}개입니다.',
  },
  scaleHeld: {
    tone: 'neutral',
    en: '**The autoscaler waits,** in case the load changes back.',
    ko: '**바로 조정하지 않고 기다립니다.** 부하가 되돌아올 수 있기 때문입니다.',
  },
  noMetrics: {
    tone: 'bad',
    en: '**The autoscaler has no metric:** {{message}}.',
    ko: '**오토스케일러가 메트릭을 얻지 못합니다.** {{message}}.',
  },
  jobRetries: {
    tone: 'neutral',
    en: '**The Job waits {{time}}, then tries a new Pod.** The wait doubles each time.',
    ko: '**Job이 {{time}} 뒤 새 Pod로 재시도합니다.** 대기 시간은 두 배씩 늘어납니다.',
  },
  jobGivesUp: {
    tone: 'bad',
    en: '**The Job has no retries left, and fails.**',
    ko: '**재시도 횟수를 다 써서 Job이 실패합니다.**',
  },
  jobDeadline: {
    tone: 'bad',
    en: '**The Job runs out of time,** so its Pods are stopped.',
    ko: '**Job의 제한 시간이 끝납니다.** 실행 중인 Pod도 중지됩니다.',
  },
  jobRejected: {
    tone: 'bad',
    en: '**The Job fails without further retries.** Its failure policy matches this exit.',
    ko: '**Job이 더 재시도하지 않고 실패합니다.** 실패 정책에 해당하는 종료입니다.',
  },
  jobCompletes: {
    tone: 'good',
    en: '**The Job is complete** after {{pods}}.',
    ko: '**Job이 완료됩니다.** Pod {{pods}}개가 성공했습니다.',
  },
  jobLingers: {
    tone: 'warning',
    en: '**Container {{done}} has finished, but container {{name}} keeps running,** so the Pod is not complete yet.',
    ko: '**{{done}} 컨테이너는 끝났지만 {{name}} 컨테이너가 계속 실행됩니다.** 그래서 Pod가 아직 완료되지 않았습니다.',
  },
  jobParallel: {
    tone: 'neutral',
    en: '**The Job runs {{pods}} at a time,** so this one had to wait.',
    ko: '**Job은 한 번에 Pod {{pods}}개를 실행합니다.** 이 Pod는 차례를 기다렸습니다.',
  },
  runStarts: {
    tone: 'neutral',
    en: '**Each scheduled time creates a Job.**',
    ko: '**예정된 시각마다 Job이 만들어집니다.**',
  },
  notDue: {
    tone: 'neutral',
    en: '**No run has been due yet.**',
    ko: '**아직 실행할 시각이 되지 않았습니다.**',
  },
  runHeld: {
    tone: 'warning',
    en: '**This run is held back.** The previous Job is still running.',
    ko: '**이번 실행은 보류됩니다.** 이전 Job이 아직 실행 중입니다.',
  },
  runReplaces: {
    tone: 'warning',
    en: '**This run deletes the previous Job,** which has not finished.',
    ko: '**이번 실행이 이전 Job을 삭제합니다.** 그 Job은 아직 끝나지 않았습니다.',
  },
  runsOverlap: {
    tone: 'warning',
    en: '**This run starts while the previous one still runs.**',
    ko: '**이전 실행이 끝나기 전에 다음 실행이 시작됩니다.**',
  },
  suspended: {
    tone: 'neutral',
    en: '**It is suspended, so no new {{kind}} starts.**',
    ko: '**일시정지 상태라 새 {{kind}}[이/가] 시작되지 않습니다.**',
  },
  createsInOrder: {
    tone: 'neutral',
    en: '**{{next}} is created only when {{name}} is ready.**',
    ko: '**{{name}}[이/가] 준비되어야 {{next}}[이/가] 만들어집니다.**',
  },
  removesInOrder: {
    tone: 'neutral',
    en: '**{{next}} is deleted only when {{name}} is gone.**',
    ko: '**{{name}}[이/가] 사라져야 {{next}}[이/가] 삭제됩니다.**',
  },
  updatesInOrder: {
    tone: 'neutral',
    en: '**{{next}} is replaced only when the new {{name}} is ready.**',
    ko: '**새 {{name}}[이/가] 준비되어야 {{next}}[이/가] 교체됩니다.**',
  },
  nodeSilent: {
    tone: 'bad',
    en: '**{{node}} has stopped reporting,** but still counts as Ready.',
    ko: '**{{node}}의 보고가 끊겼습니다.** 하지만 아직 Ready로 보입니다.',
  },
  nodeNoticed: {
    tone: 'bad',
    en: '**The silent node is noticed after {{time}}.** Only now do its Pods count as not ready.',
    ko: '**{{time}} 뒤에야 노드의 무응답을 알아챕니다.** 이때 Pod의 준비 상태가 풀립니다.',
  },
  tolerated: {
    tone: 'neutral',
    en: '**Eviction waits {{time}},** in case the node recovers.',
    ko: '**축출은 {{time}} 뒤입니다.** 노드가 복구될 수 있기 때문입니다.',
  },
  tolerationEnds: {
    tone: 'warning',
    en: '**The Pod is evicted after {{time}}.** It tolerates the taint only that long.',
    ko: '**{{time}} 뒤 Pod가 축출됩니다.** 톨러레이션이 허용한 시간이 끝났습니다.',
  },
  tainted: {
    tone: 'warning',
    en: '**The Pod is evicted.** It does not tolerate a NoExecute taint of {{node}}.',
    ko: '**Pod가 축출됩니다.** {{node}}의 NoExecute 테인트에 맞는 톨러레이션이 없습니다.',
  },
  nodeReturns: {
    tone: 'good',
    en: '**{{node}} is back in time,** so the Pod stays.',
    ko: '**{{node}}[이/가] 제때 돌아옵니다.** Pod는 그대로 남습니다.',
  },
  forceDeleted: {
    tone: 'neutral',
    en: '**You force the deletion,** so nothing waits for the node any longer.',
    ko: '**Pod를 강제로 삭제합니다.** 더는 노드를 기다리지 않습니다.',
  },
  notReplaced: {
    tone: 'warning',
    en: '**No new {{name}}:** a StatefulSet waits until the old Pod is known to be gone.',
    ko: '**새 {{name}}[은/는] 생기지 않습니다.** StatefulSet은 기존 Pod의 종료가 확인될 때까지 기다립니다.',
  },
  replaced: {
    tone: 'good',
    en: '**The {{kind}} creates a replacement,** which goes to {{node}}.',
    ko: '**{{kind}}[이/가] 대신할 Pod를 만듭니다.** {{node}}에 배정됩니다.',
  },
  keepsName: {
    tone: 'good',
    en: '**The StatefulSet recreates {{name}} under the same name,** once the old Pod is gone.',
    ko: '**StatefulSet이 {{name}} Pod를 같은 이름으로 다시 만듭니다.** 기존 Pod가 사라진 뒤에 만듭니다.',
  },
  keepsNode: {
    tone: 'good',
    en: '**The DaemonSet creates a Pod for the same node,** {{node}}.',
    ko: '**DaemonSet이 같은 노드에 새 Pod를 만듭니다.** 노드는 {{node}}입니다.',
  },
  noController: {
    tone: 'warning',
    en: '**Nothing replaces this Pod.** It has no controller.',
    ko: '**이 Pod는 다시 만들어지지 않습니다.** 관리하는 컨트롤러가 없습니다.',
  },
  drained: {
    tone: 'neutral',
    en: '**The Pod is evicted from {{node}}.** Its replacement can only start afterward.',
    ko: '**Pod가 {{node}}에서 축출됩니다.** 대신할 Pod는 그 뒤에야 생깁니다.',
  },
  budgetHolds: {
    tone: 'warning',
    en: '**PodDisruptionBudget {{name}} blocks the eviction.** Too few Pods would stay ready.',
    ko: '**PodDisruptionBudget {{name}}[이/가] 축출을 막습니다.** 준비된 Pod가 부족해지기 때문입니다.',
  },
  unschedulable: {
    tone: 'bad',
    en: '**The Pod waits for a node.** {{message}}',
    ko: '**Pod가 노드 배정을 기다립니다.** {{message}}',
  },
  pullFails: {
    tone: 'bad',
    en: '**The node does not get the image.** {{message}}',
    ko: '**노드가 이미지를 받지 못합니다.** {{message}}',
  },
  cannotCreate: {
    tone: 'bad',
    en: '**The container cannot be created:** {{message}}.',
    ko: '**컨테이너를 만들지 못합니다.** {{message}}.',
  },
  podsRejected: {
    tone: 'bad',
    en: '**The API server rejects new Pods:** {{message}}.',
    ko: '**API 서버가 새 Pod를 거부합니다.** {{message}}.',
  },
  rolloutWaits: {
    tone: 'neutral',
    en: '**This old Pod stays until a new one is available.**',
    ko: '**새 Pod를 쓸 수 있을 때까지 이 기존 Pod는 남습니다.**',
  },
  paused: {
    tone: 'neutral',
    en: '**The rollout is paused,** so no Pod is replaced.',
    ko: '**롤아웃이 일시정지 상태입니다.** Pod가 교체되지 않습니다.',
  },
  minReady: {
    tone: 'neutral',
    en: '**A new Pod counts only after being ready for {{time}}.**',
    ko: '**새 Pod는 준비된 지 {{time}}[이/가] 지나야 인정됩니다.**',
  },
  recreates: {
    tone: 'warning',
    en: '**New Pods are created only when all old ones have stopped.**',
    ko: '**기존 Pod가 모두 중지되어야 새 Pod가 만들어집니다.**',
  },
} as const;
