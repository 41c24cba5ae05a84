id: priority
title:
  en: Priority and preemption
  ko: 우선순위와 선점
minutes: 3
domains: [cka/workloads]
background: chapter-scheduling/priority
about:
  en: In a full cluster, the scheduler removes less important Pods to make room for an urgent one.
  ko: 클러스터가 가득 차면 스케줄러는 덜 중요한 Pod를 내보내고 급한 Pod의 자리를 만듭니다.
start:
  cluster: small
  steps:
    - run: kubectl create deployment batch --image=nginx:1.27 --replicas=0
    - run: kubectl create deployment checkout --image=traefik/whoami:v1.11 --replicas=0
    - run: kubectl set resources deployment batch checkout --requests=cpu=1
    - run: kubectl scale deployment batch --replicas=3
    - wait: 6s
    - run: kubectl scale deployment checkout --replicas=1
    - wait: 1s
tasks:
  - id: class
    text:
      en: '`batch` has filled the only worker, and `checkout`, which handles payments, is Pending. Create a PriorityClass `urgent` with the value 1000. It must apply only to Pods that request it.'
      ko: 하나뿐인 워커를 `batch`가 다 차지해서 결제를 맡은 `checkout`이 Pending입니다. 원하는 Pod만 골라 쓸 수 있도록, 값이 1000인 PriorityClass `urgent`를 만드세요.
    view: cluster
    panel: terminal
    hints:
      - en: Use `kubectl create priorityclass NAME --value=NUMBER`. A Pod without a class has a priority of 0.
        ko: '`kubectl create priorityclass NAME --value=NUMBER`를 쓰세요. 클래스가 없는 Pod의 우선순위는 0입니다.'
    check:
      - get: priorityclass/urgent
        jsonpath: '{.value}'
        equals: '1000'
        label:
          en: '`urgent` has the value 1000'
          ko: '`urgent`의 값이 1000입니다'
      - get: priorityclass/urgent
        cel: '!has(object.globalDefault) || !object.globalDefault'
        label:
          en: It is not the default for all Pods
          ko: 모든 Pod의 기본값은 아닙니다
        found:
          en: With `globalDefault`, new `batch` Pods get it too.
          ko: '`globalDefault`이면 `batch`의 새 Pod에도 적용됩니다.'
    solution:
      - run: kubectl create priorityclass urgent --value=1000
    after:
      en: No Pods have changed. A PriorityClass is only a name for a number, which is copied into a Pod when the Pod is created.
      ko: 아직 아무 일도 일어나지 않았습니다. 클래스는 숫자에 붙인 이름일 뿐이고, 그 숫자는 Pod를 만들 때 Pod에 복사됩니다.

  - id: preempt
    text:
      en: Get `checkout` running with the PriorityClass `urgent`. Leave its CPU request and the Deployment `batch` as they are.
      ko: PriorityClass `urgent`를 이용해 `checkout`이 실행되게 하세요. `checkout`의 request와 Deployment `batch`는 그대로 두세요.
    exam: true
    question:
      text:
        en: How many of the three `batch` Pods will still run?
        ko: '`batch`의 Pod 3개 중 몇 개가 계속 실행될까요?'
      observe:
        get: deployment/batch
        jsonpath: '{.status.readyReplicas}'
      options:
        - value: 0
        - value: 2
        - value: 3
    hints:
      - en: The field is `priorityClassName`, next to `containers` in the Pod template. Add it with `kubectl edit deployment checkout`.
        ko: Pod 템플릿에서 `containers`와 같은 깊이에 있는 `priorityClassName` 필드입니다. `kubectl edit deployment checkout`에서 넣으세요.
    check:
      - ready: deployment/checkout
        jsonpath: '{.spec.template.spec.priorityClassName}'
        equals: urgent
        label:
          en: '`checkout` is ready, with the class `urgent`'
          ko: '`checkout`이 `urgent` 클래스로 준비되었습니다'
      - get: deployment/checkout
        jsonpath: '{.spec.template.spec.containers[0].resources.requests.cpu}'
        same: true
        label:
          en: It still requests 1 CPU
          ko: 여전히 CPU 1개를 요청합니다
      - get: deployment/batch
        jsonpath: '{.spec.replicas} × {.spec.template.spec.containers[0].resources.requests.cpu}'
        same: true
        label:
          en: '`batch` still asks for 3 Pods with 1 CPU each'
          ko: '`batch`는 여전히 CPU 1개짜리 Pod 3개를 원합니다'
        found:
          en: It is scaled to ${{ value }}.
          ko: ${{ value }}입니다.
    for: 2s
    solution:
      - run: kubectl patch deployment checkout -p '{"spec":{"template":{"spec":{"priorityClassName":"urgent"}}}}'
    after:
      en: The scheduler preempted only one lower-priority Pod, because that was enough. That Pod's replacement is now Pending, since priority does not add capacity. See `kubectl get events --field-selector reason=Preempted`.
      ko: 스케줄러는 우선순위가 낮은 Pod를 꼭 필요한 만큼, 즉 1개만 삭제했습니다. 우선순위가 자리를 늘려 주지는 않으므로 그 대체 Pod가 Pending입니다. `kubectl get events --field-selector reason=Preempted`로 확인하세요.
    result:
      view: cluster
