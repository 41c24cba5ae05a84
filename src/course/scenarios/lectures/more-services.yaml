id: more-services
title:
  en: Annotations, headless Services, and CoreDNS
  ko: 어노테이션, 헤드리스 Service, CoreDNS
about:
  en: Notes that selectors ignore, names that lead straight to Pods, and a failure of DNS.
  ko: 셀렉터가 보지 않는 메모, Pod로 바로 이어지는 이름, DNS 장애를 알아봅니다.
chapters:
  - title: { en: More about Services, ko: Service 더 알아보기 }
    start:
      steps:
        - run: kubectl run web --image=nginx:1.27
        - run: kubectl create deployment catalog --image=gcr.io/google-samples/hello-app:1.0 --port=8080 --replicas=2
        - run: kubectl expose deployment catalog --port=80 --target-port=8080
        - wait: 8s
    steps:
      - id: annotations
        kind: do
        view: application
        select: Service/default/catalog
        whole: true
        yaml: true
        do:
          - run: kubectl annotate pod web app=catalog
          - wait: 2s
        until:
          { get: endpointslices, labels: { app: catalog }, cel: 'items[0].endpoints.size() == 2' }
        text:
          en: '**An annotation is only a note.** Unlike a label, it is ignored by selectors.'
          ko: '**어노테이션은 메모일 뿐입니다.** 레이블과 달리 셀렉터가 보지 않습니다.'
        prose:
          en: Changing a label can redirect traffic. To leave a note on an object, use an **annotation**. We give `web` one that looks just like the catalog’s label, and the Service still has only its own two Pods.
          ko: 레이블을 바꾸면 트래픽의 흐름까지 바뀔 수 있습니다. 메모만 남기려면 **어노테이션**을 쓰세요. `catalog`의 레이블과 똑같은 내용을 `web`에 적어도 Service는 원래의 Pod 2개만 고릅니다.

      - id: headless
        kind: scene
        scene: lookup
        beat: answer
        do:
          - run: kubectl expose deployment catalog --name=peers --cluster-ip=None
          - wait: 2s
          - run: kubectl exec web -- curl -s peers:8080
        until:
          run: kubectl exec web -- getent hosts peers | grep -c 10.244.
          equals: 2
        text:
          en: '**A headless Service has no cluster IP.** DNS returns the Pods’ own addresses.'
          ko: '**헤드리스 Service에는 클러스터 IP가 없습니다.** DNS가 Pod의 주소를 직접 알려 줍니다.'
        prose:
          en: 'Sometimes a caller needs one particular Pod, such as one member of a database, and a shared address gets in the way. Setting `clusterIP: None` makes a **headless Service**. We look up ours, `peers`, and the response says “Pod IP,” with one address for each ready Pod.'
          ko: '여러 Pod로 이루어진 데이터베이스에서는 접속할 Pod를 직접 골라야 할 때도 있습니다. 이럴 때 `clusterIP: None`을 적으면 **헤드리스 Service**가 됩니다. 그렇게 만든 `peers`를 조회하니 응답이 “Pod IP”로 표시됩니다. 준비된 Pod의 주소가 모두 돌아옵니다.'

      - id: no-dns
        kind: scene
        scene: lookup
        beat: fail
        let:
          address: { get: service/catalog, jsonpath: '{.spec.clusterIP}' }
        do:
          - run: kubectl -n kube-system scale deployment coredns --replicas=0
          - wait: 10s
          - run: kubectl exec web -- curl -s ${{ address }}
          - run: kubectl exec web -- curl -sS catalog
            mayFail: true
        output: { of: '${{ address }}', lines: [1] }
        until:
          run: "kubectl exec web -- sh -c 'curl -s catalog || echo unresolved; curl -s ${{ address }}'"
          matches: 'unresolved\s+Hello'
        text:
          en: '**If IPs work but names don’t, check CoreDNS.** It runs in Pods too.'
          ko: '**IP로는 되고 이름으로는 안 되면 CoreDNS를 봅니다.** CoreDNS도 Pod로 실행됩니다.'
        prose:
          en: CoreDNS is an ordinary Deployment in `kube-system`. We scale it to zero, and even the lookup of `catalog` ends in REJECT. The catalog’s cluster IP still works, because it needs no lookup. So when a name fails, try the IP address. If that works, the problem is in DNS.
          ko: CoreDNS는 `kube-system`에 있는 평범한 Deployment입니다. 0개로 줄이자 `catalog` 조회마저 REJECT로 거부됩니다. 그래도 조회가 필요 없는 클러스터 IP로는 접속됩니다. 이름으로 안 되면 IP로 호출해 보세요. IP로는 된다면 DNS 문제입니다.
