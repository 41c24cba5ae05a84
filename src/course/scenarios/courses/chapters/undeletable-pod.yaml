id: undeletable-pod
title:
  en: The Pod that keeps coming back
  ko: 지워도 다시 생기는 Pod
minutes: 4
domains: [cka/troubleshooting, ckad/deployment]
causes: hidden
background: chapter-controllers/owners
about:
  en: An old Pod reappears whenever someone deletes it.
  ko: 이제 필요 없는 Pod인데, 지울 때마다 다시 생깁니다.
start:
  steps:
    - run: kubectl create deployment shop --image=nginx:1.27 --replicas=2
    - run: kubectl create deployment sale --image=nginx:1.27
    - wait: 10s
tasks:
  - id: delete
    text:
      en: 'The summer sale is over, but its Pod is still running. A colleague claims to have deleted it three times. Try it yourself: `kubectl delete pod ${{ pod }}`'
      ko: '여름 할인 행사가 끝났는데 행사용 Pod가 아직 실행 중입니다. 동료는 벌써 3번이나 지웠다고 합니다. 직접 지워 보세요: `kubectl delete pod ${{ pod }}`'
    view: cluster
    panel: terminal
    let:
      pod:
        get: pods
        labels:
          app: sale
    check:
      - get: pod/${{ pod }}
        fails: true
        label:
          en: You have deleted the sale’s Pod
          ko: 행사용 Pod를 지웠습니다
    solution:
      - run: kubectl delete pod ${{ pod }} --wait=false
    after:
      en: That Pod is gone. But as long as something in the cluster asks for a `sale` Pod, a new one takes its place.
      ko: 그 Pod는 사라졌습니다. 하지만 클러스터의 무언가가 `sale` Pod를 원하는 한, 그 자리에 새 Pod가 생깁니다.

  - id: fix
    text:
      en: Find out what keeps creating the `sale` Pod, and get rid of the Pod for good. The two `shop` Pods must keep running.
      ko: '`sale` Pod를 계속 만드는 것이 무엇인지 찾아, 다시 생기지 않게 없애세요. `shop` Pod 2개는 계속 실행되어야 합니다.'
    hints:
      - en: 'Who owns the Pod? `kubectl describe pods -l app=sale | grep Controlled`'
        ko: '이 Pod의 소유자는 누구일까요? `kubectl describe pods -l app=sale | grep Controlled`'
      - en: 'An owner can have an owner too: `kubectl describe replicasets -l app=sale | grep Controlled`'
        ko: '소유자에게도 소유자가 있을 수 있습니다: `kubectl describe replicasets -l app=sale | grep Controlled`'
      - en: Delete the owner at the top with **kubectl delete**, followed by its kind and name. Or scale it to zero.
        ko: '**kubectl delete** 뒤에 종류와 이름을 적어 맨 위의 소유자를 지우세요. 개수를 0으로 줄여도 됩니다.'
    check:
      - get: pods
        cel: items.filter(p, p.metadata.name.startsWith('sale-')).size()
        equals: 0
        label:
          en: No `sale` Pod is left
          ko: '`sale` Pod가 남아 있지 않습니다'
        found:
          en: 'Pods left: ${{ value }}.'
          ko: ${{ value }}개가 남아 있습니다.
      - ready: deployment/shop
        jsonpath: '{.spec.replicas}'
        atLeast: 2
        label:
          en: Both `shop` Pods are running
          ko: '`shop` Pod 2개가 실행 중입니다'
      - get: deployments
        cel: items.filter(d, d.metadata.name == 'sale' && d.spec.replicas > 0).size()
        equals: 0
        spoiler: true
        label:
          en: Nothing asks for a `sale` Pod anymore
          ko: 이제 아무것도 `sale` Pod를 원하지 않습니다
        found:
          en: The owner at the top still asks for one.
          ko: 맨 위의 소유자가 아직 Pod를 원합니다.
    for: 3s
    solution:
      - run: kubectl delete deployment sale
    after:
      en: The Pod belonged to a ReplicaSet, and the ReplicaSet to the Deployment `sale`. Their controllers replaced whatever was missing. When something keeps coming back, follow `Controlled By` to the top, and make your change there.
      ko: Pod의 소유자는 ReplicaSet, 그 소유자는 Deployment `sale`이었습니다. 무엇을 지우든 컨트롤러가 빈자리를 채운 것입니다. 지워도 다시 생기는 것이 있다면 `Controlled By`를 따라 맨 위까지 올라가서 고치세요.
    result:
      view: cluster
      show: workers
