id: controllers
question:
  en: What happens when a Pod is deleted or its process exits?
  ko: Pod를 지우거나 프로세스가 끝나면 어떻게 될까요?
topic: deploying
search:
  en:
    - why does the Pod name change
    - is a Pod restarted or replaced
  ko:
    - Pod 이름이 바뀌어요
    - Pod 재시작과 교체의 차이
cases:
  - id: stateful-set
    question:
      en: How do a Deployment and a StatefulSet differ?
      ko: Deployment와 StatefulSet은 어떻게 다를까요?
    values: { kind: StatefulSet }
    search:
      en:
        - difference between a Deployment and a StatefulSet
        - when should I use a StatefulSet
        - which kind of workload controller do I need
        - should a database be a StatefulSet
      ko:
        - Deployment와 StatefulSet 차이
        - 스테이트풀셋은 언제 쓰나요
        - 워크로드 컨트롤러 종류
        - DB는 StatefulSet으로 실행해야 하나요
  - id: daemon-set
    question:
      en: How do a Deployment and a DaemonSet differ?
      ko: Deployment와 DaemonSet은 어떻게 다를까요?
    values: { kind: DaemonSet }
    search:
      en:
        - Deployment vs DaemonSet
        - run one Pod on every node
      ko:
        - Deployment와 DaemonSet 차이
        - 데몬셋이 뭔가요
        - 모든 노드에 Pod를 하나씩 실행
  - id: job
    question:
      en: How do a Deployment and a Job differ?
      ko: Deployment와 Job은 어떻게 다를까요?
    before: { event: exit }
    values: { kind: Job, event: exit }
    search:
      en:
        - Job vs Deployment
        - run a task once without restarting it
      ko:
        - Job과 Deployment 차이
        - 한 번만 실행하는 작업
  - id: bare-pod
    question:
      en: Why use a Deployment instead of a bare Pod?
      ko: 왜 Pod 대신 Deployment를 쓸까요?
    values: { creation: pod }
    search:
      en:
        - difference between a Pod and a Deployment
        - why create a Deployment and not a bare Pod
      ko:
        - Pod와 Deployment 차이
        - Pod를 직접 만들지 않고 Deployment를 쓰는 이유
  - id: comes-back
    question:
      en: Why does my Pod come back after I delete it?
      ko: 삭제한 Pod가 왜 다시 생길까요?
    before: { creation: pod }
    search:
      en:
        - deleted Pod keeps getting recreated
        - what does a ReplicaSet do for a Deployment
        - how does self-healing work
        - what happens when I delete a Pod
      ko:
        - Pod를 삭제해도 다시 생겨요
        - Pod를 지웠는데 계속 살아나요
        - ReplicaSet과 Deployment의 역할
        - 셀프 힐링
lead:
  en: A web server runs in a Pod, and then goes away. What follows depends on how it ends, and on what manages the Pod.
  ko: Pod에서 실행하던 웹 서버가 사라집니다. 그다음 일은 어떻게 끝났는지, 누가 Pod를 관리하는지에 따라 다릅니다.
background: chapter-controllers/replace
start:
  steps:
    - control: creation
    - wait: 20s
controls:
  - id: kind
    sets: file
    file: web.yaml
    path: kind
    values:
      - { name: Deployment, to: deployment.yaml }
      - { name: StatefulSet, to: statefulset.yaml }
      - { name: DaemonSet, to: daemonset.yaml }
      - { name: Job, to: job.yaml }
  - id: creation
    sets: steps
    label: { en: Create, ko: 만들 대상 }
    values:
      - name: controller
        label: { en: this controller, ko: 이 컨트롤러 }
        heading: { en: with a controller, ko: 컨트롤러 사용 }
        steps:
          - apply: web.yaml
      - name: pod
        label: { en: just a Pod, ko: Pod만 }
        heading: { en: just a Pod instead, ko: 컨트롤러 대신 Pod만 }
        steps:
          - run: kubectl run web --image=nginx:1.27 --labels=app=web
  - id: event
    sets: steps
    label: { en: Event, ko: 상황 }
    values:
      - name: delete
        label: { en: a Pod is deleted, ko: Pod 삭제 }
        steps:
          - run: kubectl delete pod ${{ pod }} --wait=false
      - name: exit
        label: { en: its process exits, ko: 프로세스 정상 종료 }
        steps:
          - run: kubectl exec ${{ pod }} -- nginx -s quit
            mayFail: true
action:
  label: { en: See what happens, ko: 실행해 보기 }
  let:
    pod: { get: pods, labels: { app: web }, jsonpath: '{.items[0].metadata.name}' }
    owner: { run: "kubectl get deploy,sts,ds,job,pod -o jsonpath='{.items[0].kind}'" }
  steps:
    - control: event
duration: 8s
compare: { kind: StatefulSet }
predict:
  values: { event: exit }
  lead:
    en: This time nobody deletes the Deployment’s Pod. Its process exits without an error.
    ko: 이번에는 Deployment의 Pod를 지우지 않습니다. 그 안의 프로세스가 오류 없이 끝납니다.
  text:
    en: What happens after the process exits?
    ko: 프로세스가 끝나면 어떻게 될까요?
  options:
    - id: replaced
      text: { en: A new Pod replaces it, ko: 새 Pod로 대체됨 }
      when: { note: replaced }
    - id: restarted
      text: { en: It restarts in the same Pod, ko: 같은 Pod에서 재시작 }
      when: { picture: restarts, atLeast: 1 }
    - id: stopped
      text: { en: It stays stopped, ko: 끝난 채로 남음 }
      when: { picture: readyPods, atMost: 1 }
picture:
  show: time
  subject: ${{ owner }}/default/web
sentences:
  - when: { note: noController }
    outcome:
      en: Not replaced
      ko: 대체되지 않음
    tone: warning
    text:
      en: '**A Pod on its own is gone for good.** Only a controller, such as a Deployment, creates a replacement.'
      ko: '**단독으로 만든 Pod는 삭제하면 그대로 사라집니다.** Deployment 같은 컨트롤러가 있어야 새 Pod가 만들어집니다.'
  - when: { note: keepsName }
    outcome:
      en: New Pod, same name
      ko: 같은 이름의 새 Pod
    tone: neutral
    text:
      en: '**A StatefulSet’s Pods keep their identity; a Deployment’s are interchangeable.** The same name lets a database find its own volume again.'
      ko: '**Deployment와 달리 StatefulSet의 Pod는 이름이 유지됩니다.** 그래서 데이터베이스가 자기 볼륨을 다시 찾을 수 있습니다.'
  - when: { note: keepsNode }
    outcome:
      en: New Pod, same node
      ko: 같은 노드에 새 Pod
    tone: neutral
    text:
      en: '**A DaemonSet keeps one Pod on each eligible node.** It has no `replicas` field, and suits log collectors and other node agents.'
      ko: '**DaemonSet은 대상 노드마다 Pod를 하나씩 유지합니다.** `replicas` 필드가 없으며 로그 수집기 같은 노드 에이전트에 적합합니다.'
  - when: { note: jobCompletes, chosen: { event: delete } }
    outcome:
      en: Complete, not replaced
      ko: 완료, 대체되지 않음
    tone: neutral
    text:
      en: '**This container exited at once with code 0, so the Job counts a success.** Usually, a deleted Pod counts as failed and is replaced.'
      ko: '**컨테이너가 곧바로 종료 코드 0으로 끝나 Job이 성공으로 처리합니다.** 보통은 삭제된 Pod를 실패로 보고 새로 만듭니다.'
  - when: { note: jobCompletes }
    outcome:
      en: Complete, not restarted
      ko: 완료, 재시작 없음
    tone: neutral
    text:
      en: '**A Job is done when its process exits with code 0.** Use it for work that ends, and a CronJob to repeat that work on a schedule.'
      ko: '**Job은 프로세스가 종료 코드 0으로 끝나면 완료됩니다.** 끝이 있는 작업에 쓰고, 주기적으로 반복하려면 CronJob을 쓰세요.'
  - when: { note: finishes }
    outcome:
      en: Same Pod, restarted
      ko: 같은 Pod에서 재시작
    tone: neutral
    text:
      en: '**The kubelet restarts the container in the same Pod.** That needs no controller. For work that is meant to end, use a Job.'
      ko: '**kubelet이 같은 Pod 안에서 컨테이너를 재시작합니다.** 컨트롤러와는 무관합니다. 끝나야 하는 작업에는 Job을 쓰세요.'
  - when: { note: replaced, chosen: { kind: Deployment } }
    outcome:
      en: New Pod, new name
      ko: 새 이름의 새 Pod
    tone: neutral
    text:
      en: '**A Deployment’s ReplicaSet keeps the number of Pods constant.** To remove them for good, delete the Deployment or scale it to zero.'
      ko: '**Deployment의 ReplicaSet이 Pod 개수를 유지합니다.** 완전히 없애려면 Deployment를 삭제하거나 레플리카를 0으로 줄이세요.'
real:
  en: A StatefulSet usually has a volume for each Pod, and attaching it to another node can take minutes.
  ko: StatefulSet은 보통 Pod마다 볼륨이 있고, 이를 다른 노드에 연결하는 데 몇 분이 걸리기도 합니다.
source: https://kubernetes.io/docs/concepts/workloads/
files:
  deployment.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 2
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
            image: nginx:1.27
  statefulset.yaml: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: web
    spec:
      replicas: 2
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
            image: nginx:1.27
  daemonset.yaml: |
    apiVersion: apps/v1
    kind: DaemonSet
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
            image: nginx:1.27
  job.yaml: |
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: web
    spec:
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
          - name: web
            image: nginx:1.27
          restartPolicy: Never
