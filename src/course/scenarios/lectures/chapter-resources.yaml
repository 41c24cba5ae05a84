id: chapter-resources
title:
  en: The day of the big sale
  ko: 세일 날의 쇼핑몰
about:
  en: What happens when CPU or memory runs short, how teams share a cluster, and how an autoscaler adds Pods.
  ko: CPU나 메모리가 모자라면 어떻게 되는지, 클러스터를 어떻게 나눠 쓰는지, Pod를 어떻게 자동으로 늘리는지 알아봅니다.
chapters:
  - title: { en: Limits, ko: 리소스 제한 }
    start:
      steps:
        - { image: 'team/shop:v1', description: cpu=50ms threads=1 memory=60Mi }
        - &metrics
          run: minikube addons enable metrics-server
        - apply: web
        - &client
          run: kubectl run client --image=busybox:1.36 -- sleep 1d
        - wait: 8s
    steps:
      - id: start
        kind: title
        takes: 30s
        text:
          en: What if my app needs more?
          ko: 앱에 리소스가 더 필요하면 어떻게 될까요?
        figure:
          file: { en: cover-en, ko: cover-ko }
          alt:
            en: A crowd arrives at one Pod, whose CPU and memory are almost full. Beside it is room for two more Pods.
            ko: CPU와 메모리가 거의 찬 Pod 하나에 방문자가 몰립니다. 그 옆에는 Pod 2개가 더 들어갈 자리가 있습니다.
        prose:
          en: Today is the shop’s big sale, and the whole crowd will head for one Pod. Its CPU and memory will fill up. How much may it take, what happens when that runs out, and who adds more Pods?
          ko: 오늘은 쇼핑몰의 세일 날입니다. 그림처럼 방문자가 Pod 하나로 몰리면 CPU와 메모리가 차오릅니다. 이 Pod는 어디까지 쓸 수 있을까요? 다 쓰면 어떻게 되고, Pod는 누가 늘려 줄까요?

      - id: usage
        kind: tour
        show: time
        subject: Deployment/default/web
        lane: cpu
        closeup: none
        output: true
        do:
          - { load: 'http://10.96.0.80', from: client, perSecond: 2 }
          - wait: 38s
          - run: kubectl top pods -l app=web
        until: { run: kubectl top pods -l app=web, matches: ' (9|10)\dm ' }
        text:
          en: '**How much CPU and memory does my Pod use?** `kubectl top` shows its current usage.'
          ko: '**CPU와 메모리 사용량부터 확인합니다.** `kubectl top`으로 볼 수 있습니다.'
        prose:
          en: It is a quiet morning, and each dot is a visitor’s request. The dashed line is another kind of request, the `200m` of CPU that the shop reserved. The shaded area is its actual **usage**, about half of that. `kubectl top` gets its numbers from **metrics-server**, an add-on that collects them from every node. Measure like this before you choose a request.
          ko: 아직은 한가한 아침입니다. 점은 방문자의 요청입니다. CPU 줄의 점선은 예약해 둔 요청량 `200m`이고, 색칠된 부분이 실제 **사용량**입니다. 절반쯤 쓰고 있습니다. `kubectl top`의 숫자는 노드마다 사용량을 모아 오는 애드온인 **metrics-server**가 알려 줍니다. 요청량은 이렇게 측정해 보고 정합니다.

      - id: above-request
        kind: question
        show: time
        subject: Deployment/default/web
        lane: cpu
        closeup: none
        takes: 75s
        do:
          - { load: 'http://10.96.0.80', from: client, perSecond: 9 }
          - wait: 30s
        observe:
          run: kubectl top pods -l app=web
          cel: output.matches(' 4[3-7][0-9]m ')
        text:
          en: The shop will soon need 450m of CPU. Can it use more than it requests?
          ko: CPU가 450m 필요해지면 요청량(requests)보다 많이 쓸 수 있을까요?
        prose:
          en: The sale begins, and serving everyone will take about `450m`. That is well above the line at `200m`. Will the shop get more than it reserved?
          ko: 세일이 시작됩니다. 방문자를 모두 받으려면 CPU가 `450m`쯤 필요해, `200m` 선을 훌쩍 넘습니다. 예약하지 않은 몫까지 쓸 수 있을까요?
        options:
          - { value: 'false', text: { en: 'No, only 200m', ko: 200m까지만 } }
          - { value: 'true', text: { en: 'Yes, all it needs', ko: 필요한 만큼 } }
        after:
          en: A container can use whatever its node has to spare.
          ko: 노드에 남는 만큼은 더 쓸 수 있습니다.
        explanation:
          en: Usage climbs straight through the line, because the node has CPU to spare. Only when the node is fully busy do its containers have to share, roughly in proportion to their requests.
          ko: 사용량이 선을 그대로 넘어섭니다. 노드에 CPU가 남아 있기 때문입니다. 노드의 CPU가 모자랄 때만 컨테이너끼리 대략 요청량에 비례해 나눠 씁니다.

      - id: limit
        kind: tour
        show: time
        subject: Deployment/default/web
        lane: cpu
        closeup: none
        yaml: true
        do:
          - stopLoad: true
          - run: kubectl set resources deployment web --limits=cpu=400m
          - wait: 61s
          - { load: 'http://10.96.0.80', from: client, perSecond: 2 }
          - wait: 8s
        until:
          ready: deployment/web
          jsonpath: '{.spec.template.spec.containers[0].resources.limits.cpu}'
          equals: 400m
        text:
          en: '**Requests reserve, and limits restrict.** A limit is the most that a container may use.'
          ko: '**requests는 예약, limits는 상한입니다.** 컨테이너는 limits까지만 쓸 수 있습니다.'
        prose:
          en: One app should not take everything, so during a lull we give the shop a ceiling, a **limit** of `400m`. Now the chart has two lines. The scheduler reads the request to choose a node, and that node’s kernel enforces the limit. If you set a limit without a request, the request gets the same value.
          ko: 앱 하나가 CPU를 독차지하지 못하도록, 잠시 한가해진 틈에 `400m`의 **제한**(limit)을 걸었습니다. 이제 선이 2개입니다. 요청량은 스케줄러가 노드를 고를 때 보고, 제한은 그 노드의 커널이 실행 중에 적용합니다. 요청량 없이 제한만 적으면 요청량도 같은 값이 됩니다.

      - id: throttling
        kind: question
        show: time
        subject: Deployment/default/web
        lane: cpu
        closeup: none
        takes: 75s
        do:
          - { load: 'http://10.96.0.80', from: client, perSecond: 9 }
          - wait: 12s
        until:
          run: kubectl exec deploy/web -- cat /sys/fs/cgroup/cpu.stat
          matches: nr_throttled \d{3}
        observe:
          get: pods
          labels: { app: web }
          cel: items[0].status.containerStatuses[0].restartCount > 0
        text:
          en: What happens when a container reaches its CPU limit?
          ko: CPU 제한(limit)에 도달한 컨테이너는 어떻게 될까요?
        prose:
          en: The crowd returns. The shop needs about `450m` again, and the line marked `limit` allows `400m`.
          ko: 방문자가 다시 몰려옵니다. 이번에도 `450m`쯤 필요한데 `limit` 선은 `400m`에 있습니다.
        options:
          - { value: 'false', text: { en: It slows down, ko: 느려짐 } }
          - { value: 'true', text: { en: It is killed, ko: 강제 종료됨 } }
        after:
          en: CPU throttling makes the app slow, but it keeps running.
          ko: CPU 스로틀링으로 느려질 뿐, 계속 실행됩니다.
        explanation:
          en: Usage flattens at the limit, and responses take longer and longer. This is **throttling**. With a limit of `400m`, the container runs for 40 milliseconds in every 100, then waits, even on an idle node. `kubectl get pods` shows nothing wrong.
          ko: 사용량은 제한에서 평평해지고 응답 시간은 점점 길어집니다. 이것이 **스로틀링**입니다. 제한이 `400m`이면 100밀리초마다 CPU를 40밀리초만 쓰고, 노드가 한가해도 나머지는 기다립니다. `kubectl get pods`로는 아무 이상도 보이지 않습니다.

      - id: units
        kind: figure
        figure:
          file: { en: units-en, ko: units-ko }
          alt:
            en: Three bars compare 400Mi, which is 419,430,400 bytes, 400M, which is 400,000,000 bytes, and 400m, which is 0.4 bytes.
            ko: 막대 3개로 크기를 비교합니다. 400Mi는 419,430,400바이트, 400M은 400,000,000바이트, 400m은 0.4바이트입니다.
        text:
          en: '**Memory units: Mi, M, and m are different.** You usually want `Mi` or `Gi`.'
          ko: '**메모리 단위 Mi, M, m은 서로 다릅니다.** 보통은 `Mi`나 `Gi`를 씁니다.'
        prose:
          en: 'Memory has requests and limits too, counted in bytes. `Mi` is a **mebibyte**, 1,024 × 1,024 bytes, and `1Gi` is `1024Mi`. `M` is a megabyte (MB), an even million, so its bar is slightly shorter. Beware of the empty bar: a lowercase `m` means a thousandth, just as it does for CPU.'
          ko: 메모리에도 요청량과 제한이 있고, 바이트로 셉니다. `Mi`(**메비바이트**)는 1,024 × 1,024바이트이고 `1Gi`는 `1024Mi`입니다. `M`(메가바이트, MB)은 딱 100만 바이트여서 막대가 조금 짧습니다. 텅 빈 막대를 조심하세요. 소문자 `m`은 CPU에서처럼 1,000분의 1이라는 뜻입니다.

      - id: out-of-memory
        kind: tour
        show: time
        subject: Pod/default/report
        lane: memory
        closeup: none
        do:
          - stopLoad: true
          - { image: 'team/report:v1', description: memory=40Mi grow=30Mi/s }
          - wait: 3s
          - apply: report
          - wait: 24s
        until:
          get: pod/report
          jsonpath: "{.status.containerStatuses[0].lastState.terminated['reason','exitCode']}"
          equals: OOMKilled 137
        yaml: { lines: [11, 13] }
        text:
          en: '**What does OOMKilled mean?** A container that needs more than its memory limit is killed.'
          ko: '**OOMKilled는 왜 생길까요?** 메모리 제한을 넘기면 강제 종료됩니다.'
        prose:
          en: This Pod loads all of today’s orders for a report. A program can wait for CPU, but waiting frees no memory. So at its `400Mi` limit, the kernel kills it. The reason is **OOMKilled**, “out of memory.” Its exit code, 137, follows any forced kill. Raise the limit if the app really needs more, or fix the app if it grows forever.
          ko: 매출 보고서를 만들려고 주문을 전부 읽어 들이는 Pod입니다. CPU와 달리 메모리는 기다린다고 생기지 않으므로, 제한인 `400Mi`에 닿자 커널이 강제 종료합니다. 메모리 부족(out of memory)을 뜻하는 **OOMKilled**입니다. 종료 코드 137은 다른 이유로 강제 종료될 때도 나오므로 Reason을 확인하세요. 정말 더 필요하면 제한을 높이고, 끝없이 늘어난다면 앱을 고쳐야 합니다.

  - title: { en: Neighbors, ko: 나눠 쓰기 }
    start:
      nodes: [{ cpu: 2, memory: 2Gi }]
      steps:
        - { image: 'team/db:v1', description: memory=900Mi }
        - { image: 'team/shop:v1', description: memory=100Mi }
        - { image: 'team/report:v1', description: memory=500Mi grow=4Mi/s stop=ignore }
        - *metrics
        - apply: neighbors
        - wait: 42s
        - run: kubectl top node worker-1; kubectl top pods
    steps:
      - id: qos
        kind: tour
        view: terminal
        lines: [7, 8, 9]
        do:
          - run: |-
              kubectl get pods -o custom-columns=\
              NAME:.metadata.name,\
              REQUEST:.spec..requests.memory,\
              LIMIT:.spec..limits.memory,\
              QOS:.status.qosClass
        until:
          get: pods
          jsonpath: '{.items[*].status.qosClass}'
          equals: Guaranteed BestEffort Burstable
        text:
          en: '**Requests and limits decide the QoS class.** It is Guaranteed, Burstable, or BestEffort.'
          ko: '**requests와 limits에 따라 QoS 클래스가 정해집니다.** Guaranteed, Burstable, BestEffort 중 하나입니다.'
        prose:
          en: Now the shop has two neighbors on its node. The last column is each Pod’s **quality of service (QoS) class**, a summary of what it has reserved. `db` is **Guaranteed**, because its requests equal its limits, for both memory and CPU. This time, `report` sets nothing, so it is **BestEffort**. Anything in between, like `web`, is **Burstable**.
          ko: 이번에는 Pod 3개가 노드 하나를 나눠 씁니다. 마지막 열은 리소스를 얼마나 보장받는지 나타내는 **QoS**(서비스 품질) 클래스입니다. `db`는 메모리와 CPU 모두 요청량과 제한이 같아 **Guaranteed**입니다. 아무것도 설정하지 않은 `report`는 **BestEffort**이고, `web`처럼 그 사이에 있으면 **Burstable**입니다.

      - id: eviction
        kind: question
        show: workers
        parts: [kubelet]
        output: { of: top, columns: [NAME, MEMORY(bytes), MEMORY(%)] }
        takes: 75s
        do:
          - wait: 30s
        until: { get: pods, jsonpath: '{.items[*].status.reason}', equals: Evicted }
        observe:
          get: pods
          cel: items.filter(p, p.status.phase == 'Failed').map(p, p.metadata.name).join(' ').replace('web', 'shop')
        text:
          en: The node runs low on memory. Which Pod is evicted?
          ko: 노드의 메모리가 부족하면 어느 Pod가 축출(Evicted)될까요?
        prose:
          en: These three Pods share one small node, and `kubectl top` shows that its memory is almost full. To protect the node, the kubelet will evict one of them. `db` uses the most, `900Mi`.
          ko: '`kubectl top`을 보면 Pod 3개가 함께 쓰는 작은 노드의 메모리가 바닥나고 있습니다. kubelet은 노드를 지키려고 Pod 하나를 축출합니다. 메모리를 가장 많이 쓰는 것은 `900Mi`를 쓰는 `db`입니다.'
        # Stored guesses name web by its former name.
        options:
          - { value: db, text: { en: 'db: request 1Gi', ko: db(요청량 1Gi) } }
          - { value: shop, text: { en: 'web: request 128Mi', ko: web(요청량 128Mi) } }
          - { value: report, text: { en: 'report: no request', ko: report(요청량 없음) } }
        after:
          en: Pods that use more than they requested go first.
          ko: 요청량보다 많이 쓰는 Pod부터 축출됩니다.
        explanation:
          en: The node reports MemoryPressure, and only `report` is evicted, which ends its container with an error. The kubelet starts with Pods that use more than they requested, and a BestEffort Pod always does. `db` is larger, but stays within its request.
          ko: '노드에 메모리 부족(MemoryPressure)이 표시되고, `report`만 축출되어 Error로 끝났습니다. kubelet은 요청량보다 많이 쓰는 Pod부터 고르는데, 요청량이 없는 BestEffort는 항상 여기에 듭니다. `db`는 더 많이 쓰지만 요청량을 넘지 않았습니다.'

  - title: { en: Quotas, ko: 쿼터 }
    start:
      steps:
        - run: echo FROM nginx:1.27 | docker build -t team/report:v2 - && docker push team/report:v2
        - run: kubectl create quota budget --hard=requests.memory=512Mi
    steps:
      - id: limit-range
        kind: tour
        view: application
        do:
          - apply: defaults
          - wait: 2s
          - run: kubectl create deployment report --image=team/report:v2 --replicas=2
        until:
          ready: pods
          jsonpath: '{.items[*].spec.containers[0].resources.requests.memory}'
          equals: 256Mi 256Mi
        yaml: { of: LimitRange, lines: [7, 9] }
        text:
          en: '**A LimitRange fills in default requests and limits.** It applies to each new container in a namespace.'
          ko: '**LimitRange는 requests와 limits의 기본값을 채웁니다.** 네임스페이스의 새 컨테이너마다 적용됩니다.'
        prose:
          en: Someone will always forget these settings. So we add a **LimitRange** to the namespace, and deploy `report` again without any. Its Pods get a memory request of `256Mi` anyway. A LimitRange can also set a default limit, a minimum, and a maximum for each container. It leaves existing Pods alone.
          ko: 설정을 빠뜨리는 사람은 늘 있습니다. 네임스페이스에 **LimitRange**(리밋레인지)를 만들고 `report`를 아무 설정 없이 다시 배포하자, 메모리 요청량 `256Mi`가 저절로 채워졌습니다. 기본 제한이나 컨테이너 하나의 최솟값과 최댓값도 정할 수 있습니다. 이미 있는 Pod는 건드리지 않습니다.

      - id: quota
        kind: tour
        view: application
        do:
          - run: kubectl patch quota budget -p '{"spec":{"hard":{"requests.memory":"768Mi"}}}'
          - wait: 2s
        until:
          get: quota/budget
          cel: object.status.used['requests.memory'] == '512Mi' && object.status.hard['requests.memory'] == '768Mi'
        text:
          en: '**A ResourceQuota caps a whole namespace.** A LimitRange looks at one Pod, and a quota at the total. We raise ours to 768Mi.'
          ko: '**ResourceQuota는 네임스페이스의 총량을 제한합니다.** LimitRange는 Pod 하나를, 쿼터는 합계를 봅니다. 여기서는 768Mi로 올렸습니다.'
        prose:
          en: Many small Pods can still fill a cluster. A **ResourceQuota** gives the namespace a budget. The two `report` cells add up to `512Mi` of requests, however little the Pods really use. That was the whole budget, so we raise it to `768Mi`. A quota can also count CPU, or objects such as Pods.
          ko: 작은 Pod도 많이 만들면 클러스터가 가득 찹니다. **ResourceQuota**(리소스쿼터)는 네임스페이스의 예산입니다. 실제 사용량과 상관없이 요청량을 더하므로 Pod 2개만으로 예산 `512Mi`가 다 찼습니다. 그래서 `768Mi`로 올렸습니다. CPU나 Pod 개수에도 쿼터를 걸 수 있습니다.

      - id: over-quota
        kind: question
        show: workers
        file: budget
        lines: [8]
        do:
          - run: kubectl scale deployment report --replicas=4
          - wait: 8s
        until:
          run: kubectl get deployment report | grep 3/4 && kubectl describe replicaset
          contains: exceeded quota
        observe:
          get: pods
          cel: "items.size() == 3 ? 'missing' : items.exists(p, p.status.phase == 'Pending') ? 'pending' : 'runs'"
        text:
          en: What happens to a fourth Pod that exceeds the quota?
          ko: 쿼터를 초과하는 네 번째 Pod는 어떻게 될까요?
        prose:
          en: We scale `report` from two Pods to four. The nodes have plenty of room, but the highlighted budget covers only three.
          ko: '`report`의 Pod를 2개에서 4개로 늘립니다. 노드에는 자리가 넉넉하지만 예산은 3개분뿐입니다.'
        options:
          - { value: pending, text: { en: It stays Pending, ko: Pending으로 대기 } }
          - { value: missing, text: { en: It is never created, ko: 생성되지 않음 } }
          - { value: runs, text: { en: It runs with less, ko: 더 적게 받고 실행됨 } }
        after:
          en: We get only three Pods. The API server rejects the fourth.
          ko: Pod는 3개만 생깁니다. 네 번째는 API 서버가 거부합니다.
        explanation:
          en: Three Pods run, and no fourth is waiting for a node. The API server checks the quota before it stores a Pod, so the scheduler never saw it.
          ko: Pod는 3개뿐이고, 노드를 기다리는 Pod도 없습니다. 쿼터는 API 서버가 Pod를 저장하기 전에 검사하므로, 네 번째 Pod는 스케줄러까지 가지도 못했습니다.

      - id: not-created
        kind: tour
        view: application
        takes: 30s
        until:
          run: kubectl get deployment report | grep 3/4 && kubectl describe replicaset
          contains: exceeded quota
        text:
          en: '**The Deployment stays at three of four.** The quota’s error is in the ReplicaSet’s events.'
          ko: '**Deployment는 4개 중 3개에 머뭅니다.** 쿼터 오류는 ReplicaSet의 이벤트에 남습니다.'
        prose:
          en: The quota is full, and the fourth Pod is only a dotted outline. Our command succeeded, and the error went to the ReplicaSet’s controller, which creates the Pods. When Pods are missing, read the ReplicaSet’s events.
          ko: 쿼터가 가득 차서 네 번째 Pod는 점선으로만 남았습니다. 입력한 명령은 성공했고, 오류는 Pod를 만들려던 ReplicaSet 컨트롤러가 받았습니다. Pod가 아예 보이지 않으면 ReplicaSet의 이벤트를 확인하세요.

  - title: { en: Autoscaling, ko: 오토스케일링 }
    start:
      steps:
        - { image: 'team/shop:v1', description: cpu=85ms }
        - *metrics
        - apply: web
        - *client
        - wait: 73s
    steps:
      - id: autoscaler
        kind: do
        view: application
        focus: [Deployment/default/web]
        do:
          - { load: 'http://10.96.0.80', from: client, perSecond: 2 }
          - wait: 10s
          - apply: autoscaler
          # The first reading comes after 15 seconds, and would give the next answer away.
          - wait: 8s
        until:
          run: kubectl get hpa web
          matches: '<unknown>/50% +1 +4 '
        yaml: { lines: [1, 2, 4, 7, 8, 9, 10, 11, 13, 15, 17, 18] }
        text:
          en: '**An autoscaler (HPA) sets the number of Pods.** You give it a target and a range.'
          ko: '**오토스케일러(HPA)가 Pod 개수를 정합니다.** 목표와 범위만 알려 주면 됩니다.'
        prose:
          en: For the next rush, we attach a **HorizontalPodAutoscaler** (HPA) to `web`. Every 15 seconds, it reads metrics-server and adjusts the Deployment’s `replicas`. Leave that field out of your manifest, or each apply will reset it. But if you have already applied it, removing it drops the app to one Pod until the HPA reacts, so choose a quiet moment.
          ko: 다시 몰려올 방문자에 대비해 `web`에 **HorizontalPodAutoscaler**(수평 Pod 오토스케일러), 줄여서 HPA를 붙입니다. HPA는 15초마다 metrics-server의 값을 읽고 Deployment의 `replicas`를 고칩니다. 매니페스트에 `replicas`가 있으면 적용할 때마다 덮어쓰므로 빼 두세요. 단, 이미 적용한 `replicas`를 지우면 HPA가 다시 늘릴 때까지 Pod가 1개로 줄어드니 한가할 때 해야 합니다.

      - id: percent
        kind: question
        show: time
        subject: Deployment/default/web
        lane: cpu
        closeup: none
        takes: 75s
        do:
          - wait: 17s
        until:
          get: hpa/web
          jsonpath: '{.status.currentMetrics[0].resource.current.averageUtilization}'
          equals: 85
        observe: { get: deployment/web, cel: object.spec.replicas > 1 }
        text:
          en: The Pod now uses 170m, 4% of its node. Will an HPA with a 50% target add a Pod?
          ko: 방금 CPU가 170m(노드의 4%)으로 올랐습니다. 목표 50%인 HPA는 곧 Pod를 늘릴까요?
        prose:
          en: The visitors have just returned. In the CPU row, the Pod now uses about `170m`, on a node with four CPUs. The autoscaler has yet to take its first reading. Will it then add a Pod?
          ko: 방문자가 막 돌아왔습니다. CPU 줄을 보면 이 Pod는 4코어짜리 노드에서 `170m`쯤을 씁니다. 오토스케일러는 아직 측정 전입니다. 측정 후 Pod가 늘어날까요?
        options:
          - { value: 'true', text: { en: 'Yes, it adds one', ko: 늘어남 } }
          - { value: 'false', text: { en: 'No, it stays at one', ko: 그대로임 } }
        after:
          en: 'The percentage is of the Pod’s request: 170m ÷ 200m = 85%.'
          ko: 기준은 Pod의 CPU 요청량입니다. 170m ÷ 200m = 85%
        explanation:
          en: The curve starts above the target, and a second Pod appears. The HPA measures **utilization**, which is usage divided by the request. `170m` is 85% of the shop’s `200m`. The size of the node plays no part. Without a request, there is nothing to divide by, and this HPA could not scale at all.
          ko: 첫 측정값이 목표선을 넘어 두 번째 Pod가 생겼습니다. HPA가 보는 **사용률**은 사용량을 요청량으로 나눈 값입니다. `170m`은 요청량 `200m`의 85%입니다. 노드의 크기와는 상관이 없습니다. 요청량을 적지 않았다면 사용률을 계산할 수 없어 Pod도 늘리지 못합니다.

      - id: formula
        kind: tour
        show: time
        subject: Deployment/default/web
        closeup: none
        do:
          - wait: 60s
        until:
          get: hpa/web
          cel: object.status.currentReplicas == 2 && object.status.currentMetrics[0].resource.current.averageUtilization < 50
        text:
          en: '**How does the HPA calculate replicas?** Pods × utilization ÷ target, rounded up: 1 × 85 ÷ 50 = 1.7 → 2.'
          ko: '**HPA는 레플리카 수를 이렇게 계산합니다.** Pod 개수 × 사용률 ÷ 목표를 올림합니다. 1 × 85 ÷ 50 = 1.7 → 2개'
        prose:
          en: The formula is Pods × utilization ÷ target. Here, 1 × 85 ÷ 50 is 1.7, which rounds up to two. The two Pods share the visitors, and their average falls back under the target. Notice how long the first Pod had to cope alone. Measuring and starting take time, so a target well below 100% leaves room for that wait.
          ko: 계산식은 Pod 개수 × 사용률 ÷ 목표입니다. 1 × 85 ÷ 50은 1.7이고, 올림하면 2개입니다. 둘이 방문자를 나눠 받자 평균 사용률이 목표선 아래로 내려옵니다. 두 번째 막대가 시작되기 전까지는 첫 Pod 혼자 버텼습니다. 측정하고 Pod를 띄우는 데 시간이 걸리므로 목표는 100%보다 충분히 낮게 잡습니다.

      - id: maximum
        kind: tour
        show: time
        subject: Deployment/default/web
        closeup: none
        takes: 45s
        do:
          - { load: 'http://10.96.0.80', from: client, perSecond: 7 }
          - wait: 75s
        until:
          get: hpa/web
          cel: >-
            object.status.currentReplicas == 4 && object.status.conditions.exists(c, c.reason == 'TooManyReplicas') &&
            object.status.currentMetrics[0].resource.current.averageUtilization > 50
        text:
          en: '**The HPA stops at `maxReplicas`.** Utilization can stay above the target.'
          ko: '**`maxReplicas`보다 많이 늘리지는 않습니다.** 사용률이 목표를 넘어도 마찬가지입니다.'
        prose:
          en: At the height of the sale, the formula asks for more than the four Pods that we allowed. The count stops there, and the curve stays above the target. The maximum protects your bill, and the database that all these Pods call.
          ko: 세일이 절정에 이르자 계산한 개수가 최대치인 4개를 넘습니다. Pod는 4개에서 더 늘지 않고, 그래프는 목표선 위에 머뭅니다. 최대치는 비용이 끝없이 늘거나 데이터베이스에 연결이 몰리는 것을 막는 안전장치입니다.

      - id: scale-down
        kind: question
        show: time
        subject: Deployment/default/web
        closeup: none
        takes: 75s
        let:
          # A node's heartbeat serves as the clock.
          ended: { get: lease/worker-1, namespace: kube-node-lease, jsonpath: '{.spec.renewTime}' }
        do:
          - { load: 'http://10.96.0.80', from: client, perSecond: 1 }
          - wait: 350s
        observe:
          get: hpa/web
          cel: >-
            object.status.desiredReplicas > 1 ? 'never' :
            timestamp(object.status.lastScaleTime) - timestamp(vars.ended) >= duration('5m') ? 'minutes' : 'seconds'
        text:
          en: The traffic drops. When does the HPA scale down?
          ko: 트래픽이 줄면 HPA는 언제 Pod를 줄일까요?
        prose:
          en: The sale is about to end. One of these four Pods will be enough for the few visitors who remain.
          ko: 곧 세일이 끝납니다. 남는 방문자는 그림의 Pod 4개 중 1개로도 충분히 받을 수 있습니다.
        options:
          - { value: seconds, text: { en: Within a minute, ko: 1분 이내 } }
          - { value: minutes, text: { en: After 5 minutes, ko: 5분쯤 뒤 } }
          - { value: never, text: { en: Never, ko: 줄이지 않음 } }
        after:
          en: It waits five minutes, in case the traffic returns.
          ko: 트래픽이 돌아올 수 있으니 5분을 기다립니다.
        explanation:
          en: The curve drops, but the Pods stay for five more minutes, and then leave in steps. Before scaling down, the HPA takes the highest count that it calculated in that time, its **stabilization window**. A short lull therefore costs you no Pods.
          ko: 사용률은 떨어졌는데 Pod는 5분 더 남아 있다가 차례로 줄어듭니다. 줄일 때는 최근 5분 동안 계산한 개수 중 가장 큰 값을 따르기 때문입니다. 이 **안정화 윈도우** 덕분에 잠깐 한가하다고 Pod를 지웠다가 다시 만드는 일이 없습니다.

      - id: autoscalers
        kind: figure
        figure:
          file: { en: autoscalers-en, ko: autoscalers-ko }
          alt:
            en: An HPA turns one Pod into three. A VPA turns a small Pod into a large one. A node autoscaler adds a second node.
            ko: HPA는 Pod 1개를 3개로 늘리고, VPA는 작은 Pod를 크게 키우고, 노드 오토스케일러는 노드를 추가합니다.
        text:
          en: '**HPA, VPA, or Cluster Autoscaler?** They give you more Pods, larger Pods, or more nodes.'
          ko: '**HPA, VPA, Cluster Autoscaler는 어떻게 다를까요?** 각각 Pod 개수, Pod 크기, 노드 수를 조절합니다.'
        prose:
          en: Adding Pods, as in the first row, is horizontal scaling. A **VerticalPodAutoscaler** (VPA) adjusts each Pod’s requests instead. Neither adds machines. When Pods stay Pending for lack of room, a **node autoscaler**, such as Cluster Autoscaler or Karpenter, orders another node. Only the HPA is built into Kubernetes, and Kubarium does not simulate the other two.
          ko: 첫 줄처럼 개수를 늘리는 것이 수평(horizontal) 확장입니다. **VerticalPodAutoscaler**(수직 Pod 오토스케일러, VPA)는 Pod의 요청량을 조절합니다. 자리가 없어 Pod가 Pending일 때 머신을 늘리는 일은 Cluster Autoscaler나 Karpenter 같은 **노드 오토스케일러**가 맡습니다. 쿠버네티스에 내장된 것은 HPA뿐이고, 나머지 둘은 Kubarium에서 시뮬레이션하지 않습니다.

      - id: recap
        kind: recap
        recalls: formula
        text:
          en: What to remember
          ko: 이것만 기억하세요
        points:
          - en: A **request** is a reservation, and a **limit** is a ceiling.
            ko: '**요청량**은 예약이고 **제한**은 상한입니다.'
          - en: A CPU limit **throttles** a container, and a memory limit **kills** it.
            ko: CPU 제한에 닿으면 **느려지고**, 메모리 제한에 닿으면 **강제 종료**됩니다.
          - en: A node that is low on memory first **evicts** Pods above their requests.
            ko: 노드의 메모리가 부족하면 요청량을 넘긴 Pod부터 **축출**됩니다.
          - en: A **LimitRange** sets defaults, and a **ResourceQuota** caps the total.
            ko: '**LimitRange**는 기본값을, **ResourceQuota**는 총량을 정합니다.'
          - en: An **HPA** compares usage with the request, and adjusts the number of Pods.
            ko: '**HPA**는 요청량 대비 사용량을 보고 Pod 개수를 조절합니다.'
        prose:
          en: 'The shop has survived its sale. Two other apps are about to change their settings: one turns its requests into limits, and the other, which has an autoscaler, gets a very generous request. Predict how each will cope.'
          ko: 세일은 무사히 끝났습니다. 이번에는 다른 앱의 설정을 바꿔 보겠습니다. 요청량으로 적었던 값을 그대로 제한으로 바꾸면 어떻게 될까요? 오토스케일러가 있는 앱의 요청량을 아주 크게 잡으면 어떻게 될까요?
        reading:
          - text:
              { en: Resource management for Pods and containers, ko: Pod 및 컨테이너 리소스 관리 }
            url:
              en: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
              ko: https://kubernetes.io/ko/docs/concepts/configuration/manage-resources-containers/
          - text: { en: Resource quotas, ko: 리소스 쿼터 }
            url:
              en: https://kubernetes.io/docs/concepts/policy/resource-quotas/
              ko: https://kubernetes.io/ko/docs/concepts/policy/resource-quotas/
          - text: { en: Autoscaling workloads, ko: 워크로드 오토스케일링 }
            url:
              en: https://kubernetes.io/docs/concepts/workloads/autoscaling/
              ko: https://kubernetes.io/ko/docs/concepts/workloads/autoscaling/
files:
  web: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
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
              image: team/shop:v1
              ports:
                - containerPort: 80
              resources:
                requests:
                  cpu: 200m
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      clusterIP: 10.96.0.80
      selector:
        app: web
      ports:
        - port: 80
  report: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: report
    spec:
      containers:
        - name: report
          image: team/report:v1
          resources:
            requests:
              memory: 200Mi
            limits:
              memory: 400Mi
  neighbors: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: db
    spec:
      containers:
        - name: db
          image: team/db:v1
          resources:
            requests:
              cpu: 500m
              memory: 1Gi
            limits:
              cpu: 500m
              memory: 1Gi
    ---
    apiVersion: v1
    kind: Pod
    metadata:
      name: web
    spec:
      containers:
        - name: web
          image: team/shop:v1
          resources:
            requests:
              cpu: 200m
              memory: 128Mi
            limits:
              memory: 256Mi
    ---
    apiVersion: v1
    kind: Pod
    metadata:
      name: report
    spec:
      containers:
        - name: report
          image: team/report:v1
  defaults: |
    apiVersion: v1
    kind: LimitRange
    metadata:
      name: defaults
    spec:
      limits:
        - type: Container
          defaultRequest:
            memory: 256Mi
  budget: |
    apiVersion: v1
    kind: ResourceQuota
    metadata:
      name: budget
    spec:
      hard:
        # 3 × 256Mi
        requests.memory: 768Mi
  autoscaler: |
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata:
      name: web
    spec:
      scaleTargetRef:
        apiVersion: apps/v1
        kind: Deployment
        name: web
      minReplicas: 1
      maxReplicas: 4
      metrics:
        - type: Resource
          resource:
            name: cpu
            target:
              type: Utilization
              averageUtilization: 50
  cover-en: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --dim: #5a6573; --line: #bcc5cf; --blue: #1b5ad6; --water: #daeff7; --green: #08735a; --gray: #eceff3 }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --dim: #8e9aaa; --line: #465466; --blue: #74a9ff; --water: #1a3644; --green: #3cc79b; --gray: #222b36 } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .running { fill: var(--panel); stroke: var(--green) }
        .lit { fill: var(--panel); stroke: var(--blue); stroke-width: 2 }
        .gone { fill: var(--panel); stroke: var(--dim); stroke-dasharray: 5 4 }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .middle { text-anchor: middle }
        .panel { fill: var(--panel) }
        .dim { fill: var(--dim) }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
        .gray { fill: var(--gray) }
      </style>
      <rect class="lit" x="52" y="4" width="360" height="92" rx="14"/>
      <text class="middle" x="232" y="36" font-size="18">Today only: everything on sale</text>
      <circle class="blue" cx="82" cy="56" r="6"/><path class="blue" d="M72 78v-4a10 10 0 0 1 20 0v4z"/>
      <circle class="blue" cx="112" cy="61" r="6"/><path class="blue" d="M102 83v-4a10 10 0 0 1 20 0v4z"/>
      <circle class="blue" cx="142" cy="56" r="6"/><path class="blue" d="M132 78v-4a10 10 0 0 1 20 0v4z"/>
      <circle class="blue" cx="172" cy="61" r="6"/><path class="blue" d="M162 83v-4a10 10 0 0 1 20 0v4z"/>
      <circle class="blue" cx="202" cy="56" r="6"/><path class="blue" d="M192 78v-4a10 10 0 0 1 20 0v4z"/>
      <circle class="blue" cx="232" cy="61" r="6"/><path class="blue" d="M222 83v-4a10 10 0 0 1 20 0v4z"/>
      <circle class="blue" cx="262" cy="56" r="6"/><path class="blue" d="M252 78v-4a10 10 0 0 1 20 0v4z"/>
      <circle class="blue" cx="292" cy="61" r="6"/><path class="blue" d="M282 83v-4a10 10 0 0 1 20 0v4z"/>
      <circle class="blue" cx="322" cy="56" r="6"/><path class="blue" d="M312 78v-4a10 10 0 0 1 20 0v4z"/>
      <circle class="blue" cx="352" cy="61" r="6"/><path class="blue" d="M342 83v-4a10 10 0 0 1 20 0v4z"/>
      <circle class="blue" cx="382" cy="56" r="6"/><path class="blue" d="M372 78v-4a10 10 0 0 1 20 0v4z"/>
      <rect class="card" x="0" y="130" width="464" height="178" rx="12"/>
      <path class="water" d="M8 160q16-9 32 0t32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0V293q0 7-7 7H15q-7 0-7-7z"/>
      <circle class="panel" cx="372" cy="186" r="3.5"/><circle class="panel" cx="362" cy="177" r="2"/>
      <rect class="running" x="124" y="180" width="216" height="108" rx="10"/><text class="middle" x="232" y="207" font-size="18">web</text>
      <text x="138" y="238">CPU</text><rect class="gray" x="210" y="224" width="116" height="16" rx="8"/><rect class="blue" x="210" y="224" width="104" height="16" rx="8"/>
      <text x="138" y="269">Memory</text><rect class="gray" x="210" y="255" width="116" height="16" rx="8"/><rect class="blue" x="210" y="255" width="90" height="16" rx="8"/>
      <path class="wire" d="M184 96v80m-6-7 6 7 6-7M232 96v80m-6-7 6 7 6-7M280 96v80m-6-7 6 7 6-7"/>
      <rect class="gone" x="22" y="208" width="88" height="66" rx="10"/><text class="middle dim" x="66" y="249" font-size="22">?</text>
      <rect class="gone" x="354" y="202" width="88" height="66" rx="10"/><text class="middle dim" x="398" y="243" font-size="22">?</text>
    </svg>
  cover-ko: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --dim: #5a6573; --line: #bcc5cf; --blue: #1b5ad6; --water: #daeff7; --green: #08735a; --gray: #eceff3 }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --dim: #8e9aaa; --line: #465466; --blue: #74a9ff; --water: #1a3644; --green: #3cc79b; --gray: #222b36 } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .running { fill: var(--panel); stroke: var(--green) }
        .lit { fill: var(--panel); stroke: var(--blue); stroke-width: 2 }
        .gone { fill: var(--panel); stroke: var(--dim); stroke-dasharray: 5 4 }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .middle { text-anchor: middle }
        .panel { fill: var(--panel) }
        .dim { fill: var(--dim) }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
        .gray { fill: var(--gray) }
      </style>
      <rect class="lit" x="52" y="4" width="360" height="92" rx="14"/>
      <text class="middle" x="232" y="36" font-size="18">오늘 하루, 전 품목 세일</text>
      <circle class="blue" cx="82" cy="56" r="6"/><path class="blue" d="M72 78v-4a10 10 0 0 1 20 0v4z"/>
      <circle class="blue" cx="112" cy="61" r="6"/><path class="blue" d="M102 83v-4a10 10 0 0 1 20 0v4z"/>
      <circle class="blue" cx="142" cy="56" r="6"/><path class="blue" d="M132 78v-4a10 10 0 0 1 20 0v4z"/>
      <circle class="blue" cx="172" cy="61" r="6"/><path class="blue" d="M162 83v-4a10 10 0 0 1 20 0v4z"/>
      <circle class="blue" cx="202" cy="56" r="6"/><path class="blue" d="M192 78v-4a10 10 0 0 1 20 0v4z"/>
      <circle class="blue" cx="232" cy="61" r="6"/><path class="blue" d="M222 83v-4a10 10 0 0 1 20 0v4z"/>
      <circle class="blue" cx="262" cy="56" r="6"/><path class="blue" d="M252 78v-4a10 10 0 0 1 20 0v4z"/>
      <circle class="blue" cx="292" cy="61" r="6"/><path class="blue" d="M282 83v-4a10 10 0 0 1 20 0v4z"/>
      <circle class="blue" cx="322" cy="56" r="6"/><path class="blue" d="M312 78v-4a10 10 0 0 1 20 0v4z"/>
      <circle class="blue" cx="352" cy="61" r="6"/><path class="blue" d="M342 83v-4a10 10 0 0 1 20 0v4z"/>
      <circle class="blue" cx="382" cy="56" r="6"/><path class="blue" d="M372 78v-4a10 10 0 0 1 20 0v4z"/>
      <rect class="card" x="0" y="130" width="464" height="178" rx="12"/>
      <path class="water" d="M8 160q16-9 32 0t32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0V293q0 7-7 7H15q-7 0-7-7z"/>
      <circle class="panel" cx="372" cy="186" r="3.5"/><circle class="panel" cx="362" cy="177" r="2"/>
      <rect class="running" x="124" y="180" width="216" height="108" rx="10"/><text class="middle" x="232" y="207" font-size="18">web</text>
      <text x="138" y="238">CPU</text><rect class="gray" x="210" y="224" width="116" height="16" rx="8"/><rect class="blue" x="210" y="224" width="104" height="16" rx="8"/>
      <text x="138" y="269">메모리</text><rect class="gray" x="210" y="255" width="116" height="16" rx="8"/><rect class="blue" x="210" y="255" width="90" height="16" rx="8"/>
      <path class="wire" d="M184 96v80m-6-7 6 7 6-7M232 96v80m-6-7 6 7 6-7M280 96v80m-6-7 6 7 6-7"/>
      <rect class="gone" x="22" y="208" width="88" height="66" rx="10"/><text class="middle dim" x="66" y="249" font-size="22">?</text>
      <rect class="gone" x="354" y="202" width="88" height="66" rx="10"/><text class="middle dim" x="398" y="243" font-size="22">?</text>
    </svg>
  units-en: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --dim: #5a6573; --line: #bcc5cf; --blue: #1b5ad6; --gray: #eceff3 }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --dim: #8e9aaa; --line: #465466; --blue: #74a9ff; --gray: #222b36 } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .lit { fill: var(--panel); stroke: var(--blue); stroke-width: 2 }
        .end { text-anchor: end }
        .dim { fill: var(--dim) }
        .blue { fill: var(--blue) }
        .gray { fill: var(--gray) }
      </style>
      <rect class="lit" x="0" y="4" width="464" height="94" rx="12"/>
      <text x="20" y="40" font-size="20">memory: 400<tspan class="blue">Mi</tspan></text>
      <text class="end dim" x="444" y="40">419,430,400 bytes</text>
      <rect class="gray" x="20" y="56" width="424" height="24" rx="6"/><rect class="blue" x="20" y="56" width="424" height="24" rx="6"/>
      <rect class="card" x="0" y="108" width="464" height="94" rx="12"/>
      <text x="20" y="144" font-size="20">memory: 400<tspan class="blue">M</tspan></text>
      <text class="end dim" x="444" y="144">400,000,000 bytes</text>
      <rect class="gray" x="20" y="160" width="424" height="24" rx="6"/><rect class="blue" x="20" y="160" width="404" height="24" rx="6"/>
      <rect class="card" x="0" y="212" width="464" height="94" rx="12"/>
      <text x="20" y="248" font-size="20">memory: 400<tspan class="blue">m</tspan></text>
      <text class="end dim" x="444" y="248">0.4 bytes</text>
      <rect class="gray" x="20" y="264" width="424" height="24" rx="6"/>
    </svg>
  units-ko: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --dim: #5a6573; --line: #bcc5cf; --blue: #1b5ad6; --gray: #eceff3 }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --dim: #8e9aaa; --line: #465466; --blue: #74a9ff; --gray: #222b36 } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .lit { fill: var(--panel); stroke: var(--blue); stroke-width: 2 }
        .end { text-anchor: end }
        .dim { fill: var(--dim) }
        .blue { fill: var(--blue) }
        .gray { fill: var(--gray) }
      </style>
      <rect class="lit" x="0" y="4" width="464" height="94" rx="12"/>
      <text x="20" y="40" font-size="20">memory: 400<tspan class="blue">Mi</tspan></text>
      <text class="end dim" x="444" y="40">419,430,400바이트</text>
      <rect class="gray" x="20" y="56" width="424" height="24" rx="6"/><rect class="blue" x="20" y="56" width="424" height="24" rx="6"/>
      <rect class="card" x="0" y="108" width="464" height="94" rx="12"/>
      <text x="20" y="144" font-size="20">memory: 400<tspan class="blue">M</tspan></text>
      <text class="end dim" x="444" y="144">400,000,000바이트</text>
      <rect class="gray" x="20" y="160" width="424" height="24" rx="6"/><rect class="blue" x="20" y="160" width="404" height="24" rx="6"/>
      <rect class="card" x="0" y="212" width="464" height="94" rx="12"/>
      <text x="20" y="248" font-size="20">memory: 400<tspan class="blue">m</tspan></text>
      <text class="end dim" x="444" y="248">0.4바이트</text>
      <rect class="gray" x="20" y="264" width="424" height="24" rx="6"/>
    </svg>
  autoscalers-en: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --dim: #5a6573; --line: #bcc5cf; --blue: #1b5ad6; --tint: #e4edfc; --water: #daeff7; --green: #08735a }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --dim: #8e9aaa; --line: #465466; --blue: #74a9ff; --tint: #1b2b45; --water: #1a3644; --green: #3cc79b } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .running { fill: var(--panel); stroke: var(--green) }
        .lit { fill: var(--panel); stroke: var(--blue); stroke-width: 2 }
        .tag { fill: var(--tint); stroke: var(--blue) }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .middle { text-anchor: middle }
        .dim { fill: var(--dim) }
        .water { fill: var(--water) }
      </style>
      <rect class="card" x="0" y="4" width="464" height="94" rx="12"/>
      <text x="16" y="46" font-size="17">HPA</text><text class="dim" x="16" y="70">more Pods</text>
      <rect class="water" x="176" y="18" width="64" height="66" rx="10"/><rect class="running" x="186" y="34" width="44" height="34" rx="8"/><text class="middle" x="208" y="57">Pod</text>
      <path class="wire" d="M250 51h26m-7-6 7 6-7 6"/>
      <rect class="water" x="286" y="18" width="164" height="66" rx="10"/>
      <rect class="running" x="296" y="34" width="44" height="34" rx="8"/><text class="middle" x="318" y="57">Pod</text>
      <rect class="lit" x="346" y="34" width="44" height="34" rx="8"/><text class="middle" x="368" y="57">Pod</text>
      <rect class="lit" x="396" y="34" width="44" height="34" rx="8"/><text class="middle" x="418" y="57">Pod</text>
      <rect class="card" x="0" y="108" width="464" height="94" rx="12"/>
      <text x="16" y="150" font-size="17">VPA</text><text class="dim" x="16" y="174">larger Pods</text>
      <rect class="water" x="176" y="122" width="64" height="66" rx="10"/><rect class="running" x="186" y="138" width="44" height="34" rx="8"/><text class="middle" x="208" y="161">Pod</text>
      <path class="wire" d="M250 155h26m-7-6 7 6-7 6"/>
      <rect class="water" x="286" y="122" width="164" height="66" rx="10"/>
      <rect class="lit" x="308" y="129" width="120" height="52" rx="8"/><text class="middle" x="368" y="161">Pod</text>
      <rect class="card" x="0" y="212" width="464" height="94" rx="12"/>
      <text x="16" y="254" font-size="17">Node autoscaler</text><text class="dim" x="16" y="278">more nodes</text>
      <rect class="water" x="176" y="226" width="64" height="66" rx="10"/><rect class="running" x="186" y="242" width="44" height="34" rx="8"/><text class="middle" x="208" y="265">Pod</text>
      <path class="wire" d="M250 259h26m-7-6 7 6-7 6"/>
      <rect class="water" x="286" y="226" width="76" height="66" rx="10"/>
      <rect class="running" x="302" y="242" width="44" height="34" rx="8"/><text class="middle" x="324" y="265">Pod</text>
      <rect class="tag" x="374" y="226" width="76" height="66" rx="10"/>
      <rect class="running" x="390" y="242" width="44" height="34" rx="8"/><text class="middle" x="412" y="265">Pod</text>
    </svg>
  autoscalers-ko: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --dim: #5a6573; --line: #bcc5cf; --blue: #1b5ad6; --tint: #e4edfc; --water: #daeff7; --green: #08735a }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --dim: #8e9aaa; --line: #465466; --blue: #74a9ff; --tint: #1b2b45; --water: #1a3644; --green: #3cc79b } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .running { fill: var(--panel); stroke: var(--green) }
        .lit { fill: var(--panel); stroke: var(--blue); stroke-width: 2 }
        .tag { fill: var(--tint); stroke: var(--blue) }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .middle { text-anchor: middle }
        .dim { fill: var(--dim) }
        .water { fill: var(--water) }
      </style>
      <rect class="card" x="0" y="4" width="464" height="94" rx="12"/>
      <text x="16" y="46" font-size="17">HPA</text><text class="dim" x="16" y="70">Pod를 더 많이</text>
      <rect class="water" x="176" y="18" width="64" height="66" rx="10"/><rect class="running" x="186" y="34" width="44" height="34" rx="8"/><text class="middle" x="208" y="57">Pod</text>
      <path class="wire" d="M250 51h26m-7-6 7 6-7 6"/>
      <rect class="water" x="286" y="18" width="164" height="66" rx="10"/>
      <rect class="running" x="296" y="34" width="44" height="34" rx="8"/><text class="middle" x="318" y="57">Pod</text>
      <rect class="lit" x="346" y="34" width="44" height="34" rx="8"/><text class="middle" x="368" y="57">Pod</text>
      <rect class="lit" x="396" y="34" width="44" height="34" rx="8"/><text class="middle" x="418" y="57">Pod</text>
      <rect class="card" x="0" y="108" width="464" height="94" rx="12"/>
      <text x="16" y="150" font-size="17">VPA</text><text class="dim" x="16" y="174">Pod를 더 크게</text>
      <rect class="water" x="176" y="122" width="64" height="66" rx="10"/><rect class="running" x="186" y="138" width="44" height="34" rx="8"/><text class="middle" x="208" y="161">Pod</text>
      <path class="wire" d="M250 155h26m-7-6 7 6-7 6"/>
      <rect class="water" x="286" y="122" width="164" height="66" rx="10"/>
      <rect class="lit" x="308" y="129" width="120" height="52" rx="8"/><text class="middle" x="368" y="161">Pod</text>
      <rect class="card" x="0" y="212" width="464" height="94" rx="12"/>
      <text x="16" y="254" font-size="17">노드 오토스케일러</text><text class="dim" x="16" y="278">노드를 더 많이</text>
      <rect class="water" x="176" y="226" width="64" height="66" rx="10"/><rect class="running" x="186" y="242" width="44" height="34" rx="8"/><text class="middle" x="208" y="265">Pod</text>
      <path class="wire" d="M250 259h26m-7-6 7 6-7 6"/>
      <rect class="water" x="286" y="226" width="76" height="66" rx="10"/>
      <rect class="running" x="302" y="242" width="44" height="34" rx="8"/><text class="middle" x="324" y="265">Pod</text>
      <rect class="tag" x="374" y="226" width="76" height="66" rx="10"/>
      <rect class="running" x="390" y="242" width="44" height="34" rx="8"/><text class="middle" x="412" y="265">Pod</text>
    </svg>
