id: upgrade
title:
  en: Upgrade with kubeadm
  ko: kubeadm으로 업그레이드
minutes: 6
domains: [cka/architecture]
background: chapter-nodes/upgrade
about:
  en: 'Upgrade a running cluster from 1.35 to 1.36: first the control plane, then one kubelet at a time.'
  ko: 애플리케이션을 실행한 채 1.35에서 1.36으로 올립니다. 컨트롤 플레인이 먼저이고, kubelet은 그다음에 하나씩 올립니다.
start:
  cluster: old
  steps:
    - run: kubectl create deployment web --image=traefik/whoami:v1.11 --replicas=4
    - run: for node in cp-1 worker-1 worker-2; do ssh $node sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list; done
    - wait: 4s
tasks:
  - id: control-plane
    text:
      en: Upgrade the control plane on `cp-1` to v1.36.3 with kubeadm. The package repositories on all machines already point to 1.36.
      ko: kubeadm으로 `cp-1`의 컨트롤 플레인을 v1.36.3으로 업그레이드하세요. 모든 머신의 패키지 저장소는 이미 1.36을 가리킵니다.
    exam: true
    view: cluster
    panel: terminal
    question:
      text:
        en: Which version will `kubectl get nodes` show for `cp-1` afterward?
        ko: 그러고 나면 `kubectl get nodes`에 `cp-1`의 버전은 무엇으로 나올까요?
      observe:
        get: node/cp-1
        jsonpath: '{.status.nodeInfo.kubeletVersion}'
      options:
        - value: v1.35.7
        - value: v1.36.3
    hints:
      - en: 'Upgrade kubeadm first. Its package is held to prevent accidental upgrades: `ssh cp-1 "apt-get update && apt-get install -y --allow-change-held-packages kubeadm=''1.36.3-*''"`.'
        ko: kubeadm부터 올립니다. 이 패키지는 실수로 올라가지 않게 고정되어 있습니다. `ssh cp-1 "apt-get update && apt-get install -y --allow-change-held-packages kubeadm='1.36.3-*'"`
      - en: '`ssh cp-1 kubeadm upgrade plan` shows what will change. `ssh cp-1 kubeadm upgrade apply v1.36.3 -y` performs the upgrade in about 45 seconds.'
        ko: '`ssh cp-1 kubeadm upgrade plan`으로 무엇이 바뀔지 보고, `ssh cp-1 kubeadm upgrade apply v1.36.3 -y`로 실행하세요. 45초쯤 걸립니다.'
    check:
      - run: ssh cp-1 kubeadm version -o short
        equals: v1.36.3
        label:
          en: kubeadm on `cp-1` is v1.36.3
          ko: '`cp-1`의 kubeadm이 v1.36.3입니다'
        found:
          en: It is ${{ value }}.
          ko: ${{ value }}입니다.
      - get: pods
        namespace: kube-system
        labels:
          tier: control-plane
        cel: items.filter(p, p.spec.containers[0].image.endsWith(':v1.36.3')).size()
        equals: '3'
        label:
          en: The API server, controller manager, and scheduler are upgraded
          ko: API 서버, 컨트롤러 매니저, 스케줄러도 v1.36.3입니다
        found:
          en: 'Upgraded: ${{ value }} of 3.'
          ko: 3개 중 ${{ value }}개입니다.
      - get: daemonset/kube-proxy
        namespace: kube-system
        cel: object.spec.template.spec.containers[0].image.split(':')[1]
        equals: v1.36.3
        label:
          en: kube-proxy is upgraded
          ko: kube-proxy도 v1.36.3입니다
        found:
          en: It is ${{ value }}.
          ko: ${{ value }}입니다.
    within: 3m
    solution:
      - run: ssh cp-1 "apt-get update && apt-get install -y --allow-change-held-packages kubeadm='1.36.3-*'"
      - run: ssh cp-1 kubeadm upgrade apply v1.36.3 -y
    after:
      en: kubeadm replaced the static Pods one by one, then the add-ons. A Node reports the version of its kubelet, which kubeadm does not touch. A kubelet may be older than the API server, but never newer.
      ko: kubeadm은 스태틱 Pod를 하나씩 교체한 뒤 애드온을 올렸습니다. Node의 버전은 kubelet의 버전인데, kubeadm은 kubelet을 올리지 않습니다. kubelet은 API 서버보다 낮은 버전이어도 되지만 높아서는 안 됩니다.

  - id: kubelet
    text:
      en: Upgrade the kubelet on `cp-1` to v1.36.3. Drain the node first, and uncordon it afterward.
      ko: '`cp-1`의 kubelet을 v1.36.3으로 업그레이드하세요. 먼저 노드를 드레인하고, 끝나면 다시 Pod를 받게 하세요.'
    hints:
      - en: Begin with `kubectl drain cp-1 --ignore-daemonsets`. Static Pods stay, so the API keeps working.
        ko: '`kubectl drain cp-1 --ignore-daemonsets`로 시작하세요. 스태틱 Pod는 남으므로 API는 계속 동작합니다.'
      - en: 'Install the package: `ssh cp-1 "apt-get install -y --allow-change-held-packages kubelet=''1.36.3-*'' kubectl=''1.36.3-*''"`.'
        ko: 패키지를 설치하세요. `ssh cp-1 "apt-get install -y --allow-change-held-packages kubelet='1.36.3-*' kubectl='1.36.3-*'"`
      - en: The old kubelet keeps running until you run `ssh cp-1 "systemctl daemon-reload && systemctl restart kubelet"`. Finish with `kubectl uncordon cp-1`.
        ko: '`ssh cp-1 "systemctl daemon-reload && systemctl restart kubelet"`을 실행해야 새 프로그램으로 바뀝니다. 마지막은 `kubectl uncordon cp-1`입니다.'
    check:
      - sent: /eviction
        response: ^2
        label:
          en: '`cp-1` was drained'
          ko: '`cp-1`을 드레인했습니다'
        found:
          en: No Pod was evicted.
          ko: 축출된 Pod가 없습니다.
      - sent: /eviction|^(re)?start cp-1
        response: ^2
        matches: ^(re)?start
        label:
          en: Its kubelet was restarted after that
          ko: 그 뒤에 kubelet을 재시작했습니다
        found:
          en: It has not restarted since the drain.
          ko: 드레인한 뒤로는 재시작하지 않았습니다.
      - ready: node/cp-1
        cel: "object.status.nodeInfo.kubeletVersion + (has(object.spec.unschedulable) ? ', SchedulingDisabled' : '')"
        equals: v1.36.3
        label:
          en: It is Ready at v1.36.3 and is not cordoned
          ko: v1.36.3으로 Ready이고 cordon이 풀렸습니다
        found:
          en: It is ${{ value }}.
          ko: ${{ value }}입니다.
    within: 2m
    solution:
      - run: kubectl drain cp-1 --ignore-daemonsets
      - run: ssh cp-1 "apt-get install -y --allow-change-held-packages kubelet='1.36.3-*' kubectl='1.36.3-*'"
      - run: ssh cp-1 "systemctl daemon-reload && systemctl restart kubelet"
      - run: kubectl uncordon cp-1
    after:
      en: The kubelet is an operating system package, so you upgrade it with apt and systemd. Kubernetes requires you to drain a node before you upgrade its kubelet to a new minor version.
      ko: kubelet은 머신의 패키지이므로 apt와 systemd로 올립니다. 마이너 버전을 올릴 때 쿠버네티스는 드레인한 노드에서 하는 경우만 지원합니다.

  - id: worker
    text:
      en: The control plane is at v1.36.3. Upgrade `worker-1` to match. Start with kubeadm and the node's configuration. Then drain the node and upgrade its kubelet.
      ko: 컨트롤 플레인은 v1.36.3입니다. `worker-1`도 같은 버전으로 올리세요. kubeadm과 노드 설정을 먼저 올리고, 노드를 드레인한 뒤 kubelet을 올립니다.
    exam: true
    hints:
      - en: 'On a worker, `upgrade node` takes the place of `upgrade apply`: `ssh worker-1 "apt-get update && apt-get install -y --allow-change-held-packages kubeadm=''1.36.3-*'' && kubeadm upgrade node"`.'
        ko: 워커에서는 `upgrade apply` 대신 `upgrade node`를 씁니다. `ssh worker-1 "apt-get update && apt-get install -y --allow-change-held-packages kubeadm='1.36.3-*' && kubeadm upgrade node"`
      - en: 'The remaining steps are the same as on `cp-1`: drain the node, install the kubelet, restart it, and uncordon the node.'
        ko: 나머지는 `cp-1`과 같습니다. 드레인, kubelet 설치, 재시작, uncordon 순서입니다.
    check:
      - run: ssh worker-1 'kubeadm version -o short | grep -q v1.36.3 && ls /etc/kubernetes/tmp | grep -q kubelet-config'
        label:
          en: kubeadm v1.36.3 has upgraded the node's configuration
          ko: kubeadm v1.36.3으로 노드 설정을 올렸습니다
        found:
          en: It has not run on `worker-1`.
          ko: '`worker-1`에서 아직 실행하지 않았습니다.'
      - sent: /pods/web-\S+/eviction
        response: ^2
        label:
          en: '`worker-1` was drained'
          ko: '`worker-1`을 드레인했습니다'
        found:
          en: No `web` Pod was evicted.
          ko: 축출된 `web`의 Pod가 없습니다.
      - sent: /eviction|^(re)?start worker-1
        response: ^2
        matches: ^(re)?start
        label:
          en: Its kubelet was restarted after that
          ko: 그 뒤에 kubelet을 재시작했습니다
        found:
          en: It has not restarted since the drain.
          ko: 드레인한 뒤로는 재시작하지 않았습니다.
      - ready: node/worker-1
        cel: "object.status.nodeInfo.kubeletVersion + (has(object.spec.unschedulable) ? ', SchedulingDisabled' : '')"
        equals: v1.36.3
        label:
          en: It is Ready at v1.36.3 and is not cordoned
          ko: v1.36.3으로 Ready이고 cordon이 풀렸습니다
        found:
          en: It is ${{ value }}.
          ko: ${{ value }}입니다.
    within: 2m
    solution:
      - run: ssh worker-1 "apt-get update && apt-get install -y --allow-change-held-packages kubeadm='1.36.3-*' && kubeadm upgrade node"
      - run: kubectl drain worker-1 --ignore-daemonsets
      - run: ssh worker-1 "apt-get install -y --allow-change-held-packages kubelet='1.36.3-*' kubectl='1.36.3-*'"
      - run: ssh worker-1 "systemctl daemon-reload && systemctl restart kubelet"
      - run: kubectl uncordon worker-1
    after:
      en: '`web` moved to `worker-2` during the upgrade, and its Pods do not move back. Next, you would upgrade `worker-2` in the same way. Afterward, use `apt-mark hold` to pin the three packages again.'
      ko: 그동안 `web`은 `worker-2`에서 실행되었고, Pod가 저절로 돌아오지는 않습니다. 다음은 같은 방법으로 `worker-2`를 올릴 차례입니다. 끝나면 `apt-mark hold`로 세 패키지를 다시 고정합니다.
    result:
      view: cluster
      light: [worker-1]
