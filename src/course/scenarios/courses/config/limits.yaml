id: limits
title:
  en: Quotas and default limits
  ko: 쿼터와 기본 limit
minutes: 4
domains: [ckad/configuration, cka/workloads]
background: chapter-resources/quota
about:
  en: Limit the CPU requests in a namespace with a ResourceQuota and a LimitRange.
  ko: ResourceQuota와 LimitRange로 네임스페이스의 CPU request를 제한합니다.
tasks:
  - id: quota
    text:
      en: Create a ResourceQuota `budget` that limits the CPU requests in `default` to 2 CPUs in total.
      ko: '`default`의 CPU request 합계를 2개로 제한하는 ResourceQuota `budget`을 만드세요.'
    exam: true
    view: application
    namespace: default
    panel: terminal
    question:
      text:
        en: What happens to a new Pod without resource requests?
        ko: request가 없는 새 Pod는 어떻게 될까요?
      observe:
        run: kubectl run plain --image=nginx:1.27
        cel: ok
      options:
        - value: 'true'
          text:
            en: It is created
            ko: 생성됩니다
        - value: 'false'
          text:
            en: It is rejected
            ko: 거부됩니다
    hints:
      - en: Use `kubectl create quota NAME --hard=RESOURCE=AMOUNT`, with the resource `requests.cpu`.
        ko: '`kubectl create quota NAME --hard=RESOURCE=AMOUNT` 형식으로 실행하세요. 리소스 이름은 `requests.cpu`입니다.'
    check:
      - get: quota/budget
        cel: "['requests.cpu', 'cpu'].filter(r, r in object.status.hard).map(r, object.status.hard[r])[0]"
        equals: 2
        label:
          en: The quota `budget` limits CPU requests to 2
          ko: 쿼터 `budget`이 CPU request를 2개로 제한합니다
        found:
          en: The limit is `${{ value }}`.
          ko: 한도가 `${{ value }}`입니다.
    solution:
      - run: kubectl create quota budget --hard=requests.cpu=2
    after:
      en: Under a CPU quota, every container must specify a CPU request. A LimitRange can supply a default.
      ko: CPU 쿼터가 있으면 모든 컨테이너가 request를 명시해야 합니다. LimitRange로 기본값을 줄 수 있습니다.

  - id: defaults
    text:
      en: Apply the LimitRange in the editor, then run `kubectl create deployment web --image=nginx:1.27 --replicas=6`.
      ko: 편집기의 LimitRange를 적용한 뒤 `kubectl create deployment web --image=nginx:1.27 --replicas=6`을 실행하세요.
    view: application
    panel: terminal
    open: defaults
    question:
      text:
        en: How many Pods will run?
        ko: Pod는 몇 개 실행될까요?
      observe:
        get: pods
        labels:
          app: web
        cel: items.size()
      options:
        - value: '0'
        - value: '2'
        - value: '4'
        - value: '6'
    check:
      - get: limitranges
        jsonpath: '{.items[*].spec.limits[*].defaultRequest.cpu}'
        equals: 500m
        label:
          en: A LimitRange sets the default request to `500m`
          ko: LimitRange가 기본 request를 `500m`으로 정합니다
      - get: deployment/web
        jsonpath: '{.spec.replicas}'
        equals: 6
        label:
          en: The Deployment `web` is scaled to 6 replicas
          ko: Deployment `web`이 Pod 6개를 원합니다
        found:
          en: It is scaled to ${{ value }}.
          ko: 원하는 개수가 ${{ value }}개입니다.
      - ready: pods
        labels:
          app: web
        label:
          en: The Pods that were created are ready
          ko: 만들어진 Pod가 준비되었습니다
      - get: quota/budget
        label:
          en: The quota `budget` still exists
          ko: 쿼터 `budget`이 그대로 있습니다
    for: 2s
    solution:
      - apply: defaults
      - run: kubectl create deployment web --image=nginx:1.27 --replicas=6
    after:
      en: Admission control first gave each container the default request, `500m`, and then counted that request against the quota. See `kubectl describe quota`.
      ko: 어드미션이 먼저 컨테이너마다 기본 request `500m`을 채우고, 그 값을 쿼터에서 차감했습니다. `kubectl describe quota`로 확인해 보세요.
    result:
      view: application
      focus: [Deployment/default/web]
files:
  defaults: |
    apiVersion: v1
    kind: LimitRange
    metadata:
      name: defaults
    spec:
      limits:
        - type: Container
          defaultRequest:
            cpu: 500m
          default:
            cpu: 1
