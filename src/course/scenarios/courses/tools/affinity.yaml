id: affinity
title:
  en: Node affinity and topology spread
  ko: 어피니티와 분산
minutes: 5
domains: [cka/workloads]
background: chapter-scheduling/affinity
about:
  en: Run Pods on suitable nodes, and spread them across zones to survive an outage.
  ko: Pod를 알맞은 노드에만 두고, 존 하나에 장애가 나도 버티도록 분산합니다.
start:
  steps:
    - run: kubectl label node worker-1 disk=hdd topology.kubernetes.io/zone=a --overwrite
    - run: kubectl label node worker-2 disk=ssd topology.kubernetes.io/zone=a --overwrite
    - run: kubectl label node worker-3 disk=nvme topology.kubernetes.io/zone=b --overwrite
    - run: kubectl cordon worker-3
    - apply: db
    - apply: web
    - wait: 8s
    - run: kubectl uncordon worker-3
tasks:
  - id: nodes
    text:
      en: '`db` is slow on a hard disk. Allow its Pods only on nodes whose label `disk` is `ssd` or `nvme`. See the labels with `kubectl get nodes -L disk`.'
      ko: '`db`는 하드 디스크에서 느립니다. 레이블 `disk`가 `ssd`나 `nvme`인 노드에서만 Pod가 실행되게 하세요. 레이블은 `kubectl get nodes -L disk`로 볼 수 있습니다.'
    exam: true
    view: cluster
    panel: terminal
    open: db
    hints:
      - en: A `nodeSelector` takes one value per label. Node affinity has the operator `In`, which takes several.
        ko: '`nodeSelector`에는 레이블마다 값을 하나만 쓸 수 있습니다. 노드 어피니티의 `In` 연산자는 값을 여러 개 받습니다.'
      - en: Next to `containers`, nest `affinity`, `nodeAffinity`, and `requiredDuringSchedulingIgnoredDuringExecution`. Below that, nest the lists `nodeSelectorTerms` and `matchExpressions`, where you write `key`, `operator`, and `values`. **Background** has an example.
        ko: '`containers`와 같은 깊이에 `affinity`를 쓰고, 그 아래에 `nodeAffinity`, `requiredDuringSchedulingIgnoredDuringExecution`, `nodeSelectorTerms`를 차례로 들여 쓰세요. 그 항목에는 `matchExpressions`를, 다시 그 항목에는 `key`, `operator`, `values`를 적습니다. **관련 설명**에 예시가 있습니다.'
    check:
      - ready: deployment/db
        jsonpath: '{.spec.replicas}'
        atLeast: 2
        label:
          en: '`db` has 2 ready Pods'
          ko: '`db`의 Pod 2개가 준비되었습니다'
        found:
          en: It is scaled to only ${{ value }}.
          ko: 원하는 개수가 ${{ value }}개뿐입니다.
      - get: pods
        labels:
          app: db
        jsonpath: '{.items[*].spec.nodeName}'
        matches: ^worker-2 worker-3$|^worker-3 worker-2$|^(worker-[23] ){2,}worker-[23]$
        label:
          en: They use both fast nodes and no others
          ko: 빠른 노드 두 곳에서만 실행됩니다
        found:
          en: Their nodes are `${{ value }}`. Check that your rule’s values match the labels.
          ko: '노드는 `${{ value }}`입니다. 규칙에 적은 값이 레이블과 같은지 확인하세요.'
      - get: deployment/db
        jsonpath: '{.spec.template.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution..key}'
        contains: disk
        label:
          en: A rule requires this of every new Pod
          ko: 새 Pod도 반드시 따라야 하는 규칙이 있습니다
        found:
          en: There is no required node affinity for `disk`.
          ko: '`disk`에 대한 required 노드 어피니티가 없습니다.'
    solution:
      - run: kubectl patch deployment db -p '{"spec":{"template":{"spec":{"affinity":{"nodeAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":{"nodeSelectorTerms":[{"matchExpressions":[{"key":"disk","operator":"In","values":["ssd","nvme"]}]}]}}}}}}}'
    after:
      en: "A `required` rule filters nodes: if none matches, the Pod stays Pending. A `preferred` rule only adds to a node's score. Changing a node's labels does not move running Pods, but the kubelet checks `required` rules again when it restarts."
      ko: '`required` 규칙은 노드를 걸러 내므로 맞는 노드가 없으면 Pod는 Pending으로 남습니다. `preferred` 규칙은 점수만 더합니다. 레이블이 바뀌어도 실행 중인 Pod는 그대로지만, kubelet은 재시작할 때 `required` 규칙을 다시 검사합니다.'

  - id: zones
    text:
      en: All four `web` Pods are in zone `a` (`worker-1` and `worker-2`), so one outage would take them all down. Require an even spread across zones, using the node label `topology.kubernetes.io/zone`.
      ko: '`web`의 Pod 4개가 모두 존 `a`(`worker-1`, `worker-2`)에 있어 장애 한 번에 전부 사라질 수 있습니다. 노드 레이블 `topology.kubernetes.io/zone`을 기준으로 반드시 고르게 분산되게 하세요.'
    exam: true
    open: web
    hints:
      - en: A topology spread constraint counts the Pods that its selector matches in each zone. `maxSkew` is the largest difference allowed between zones.
        ko: 토폴로지 분산 제약은 셀렉터에 맞는 Pod를 존별로 셉니다. `maxSkew`는 허용하는 최대 차이입니다.
      - en: 'Next to `containers`, add the list `topologySpreadConstraints`. Its item has `maxSkew: 1`, the node label as `topologyKey`, `whenUnsatisfiable: DoNotSchedule`, and a `labelSelector` like the Deployment’s `selector`.'
        ko: '`containers`와 같은 깊이에 `topologySpreadConstraints` 목록을 쓰세요. 항목에는 `maxSkew: 1`과 `whenUnsatisfiable: DoNotSchedule`을 적습니다. `topologyKey`에는 노드 레이블을, `labelSelector`에는 Deployment의 `selector`와 같은 내용을 씁니다.'
    check:
      - ready: deployment/web
        jsonpath: '{.spec.replicas}'
        equals: '4'
        label:
          en: '`web` has 4 ready Pods'
          ko: '`web`의 Pod 4개가 준비되었습니다'
        found:
          en: It is scaled to ${{ value }}.
          ko: 원하는 개수가 ${{ value }}개입니다.
      - get: pods
        labels:
          app: web
        cel: items.filter(p, has(p.spec.nodeName) && p.spec.nodeName == 'worker-3').size()
        equals: '2'
        label:
          en: 2 of them are in zone `b`
          ko: 그중 2개가 존 `b`에 있습니다
        found:
          en: Zone `b` has ${{ value }}.
          ko: 존 `b`에 ${{ value }}개가 있습니다.
      - get: deployment/web
        cel: |-
          [object.spec.template].exists(pod, has(pod.spec.topologySpreadConstraints) && pod.spec.topologySpreadConstraints.exists(c,
            c.topologyKey == 'topology.kubernetes.io/zone' && c.maxSkew == 1 && c.whenUnsatisfiable == 'DoNotSchedule' && has(c.labelSelector) &&
            (!has(c.labelSelector.matchLabels) || c.labelSelector.matchLabels.all(key,
              key in pod.metadata.labels && pod.metadata.labels[key] == c.labelSelector.matchLabels[key]))))
        label:
          en: A rule requires this of every new Pod
          ko: 새 Pod도 반드시 따라야 하는 규칙이 있습니다
        found:
          en: No constraint selects the Pods of `web` and limits the skew between zones to 1.
          ko: '`web`의 Pod를 선택해서 존 간 차이를 1로 제한하는 제약이 없습니다.'
    solution:
      - run: kubectl patch deployment web -p '{"spec":{"template":{"spec":{"topologySpreadConstraints":[{"maxSkew":1,"topologyKey":"topology.kubernetes.io/zone","whenUnsatisfiable":"DoNotSchedule","labelSelector":{"matchLabels":{"app":"web"}}}]}}}}'
    after:
      en: '`worker-3` has as many Pods as the other two workers combined, because the constraint counts Pods per zone, not per node. The scheduler never moves Pods, so the ones you see are replacements. During a rolling update, old Pods count too, unless you add `matchLabelKeys: [pod-template-hash]`.'
      ko: '노드가 아니라 존을 세기 때문에 `worker-3`의 Pod 수가 나머지 두 노드의 합과 같습니다. 스케줄러는 Pod를 옮기지 않으므로 모두 새로 만든 Pod입니다. 롤링 업데이트에서는 `matchLabelKeys: [pod-template-hash]`를 넣지 않으면 이전 Pod도 함께 셉니다.'
    result:
      view: cluster
      show: workers
      light: [a, b]
      focus: [Deployment/default/web]
files:
  db: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: db
    spec:
      replicas: 2
      strategy:
        type: Recreate
      selector:
        matchLabels:
          app: db
      template:
        metadata:
          labels:
            app: db
        spec:
          containers:
            - name: redis
              image: redis:7.4
  web: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 4
      strategy:
        type: Recreate
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
            - name: web
              image: traefik/whoami:v1.11
