id: join
title:
  en: Add and remove nodes
  ko: 노드 추가와 제거
minutes: 5
domains: [cka/architecture]
background: chapter-nodes/join
about:
  en: Add a node with a token and kubeadm join, then remove another node in three steps.
  ko: 머신은 토큰과 명령 하나로 노드가 되고, 세 단계를 거쳐 클러스터에서 빠집니다.
start:
  cluster: spare
  steps:
    - run: kubectl create deployment web --image=traefik/whoami:v1.11 --replicas=0
    - run: kubectl set resources deployment web --requests=cpu=1500m
    - run: kubectl scale deployment web --replicas=3
    - wait: 4s
tasks:
  - id: join
    text:
      en: '`worker-1` is full, and a `web` Pod is Pending. The machine `node-a` has kubeadm and a kubelet, but is not a node yet. Join it to the cluster as a worker. You can log in to any machine with `ssh`.'
      ko: '`worker-1`이 가득 차서 `web`의 Pod 하나가 Pending입니다. 머신 `node-a`에는 kubeadm과 kubelet이 있지만 아직 노드가 아닙니다. 워커로 조인하세요. 어느 머신이든 `ssh`로 접속할 수 있습니다.'
    exam: true
    view: cluster
    panel: terminal
    hints:
      - en: 'A new machine needs a token from the control plane: `ssh cp-1 kubeadm token create --print-join-command`.'
        ko: 새 머신에는 컨트롤 플레인이 발급한 토큰이 필요합니다. `ssh cp-1 kubeadm token create --print-join-command`를 실행하세요.
      - en: Type `ssh node-a`, paste the join command, and return with `exit`.
        ko: '`ssh node-a`로 접속해 출력된 줄을 붙여 넣고, `exit`로 돌아오세요.'
    check:
      - ready: node/node-a
        label:
          en: '`node-a` is a Ready node'
          ko: '`node-a`가 Ready 상태의 노드입니다'
      - ready: deployment/web
        jsonpath: '{.spec.replicas}'
        atLeast: 3
        label:
          en: '`web` has 3 ready Pods'
          ko: '`web`의 Pod 3개가 준비되었습니다'
        found:
          en: It is scaled to only ${{ value }}.
          ko: 원하는 개수가 ${{ value }}개뿐입니다.
    solution:
      - run: ssh node-a $(ssh cp-1 kubeadm token create --print-join-command)
    after:
      en: The machine used the hash to verify the cluster, and its kubelet used the token to request a certificate (see `kubectl get csr`). Then the kubelet created the Node, and the waiting Pod was scheduled.
      ko: 머신은 해시로 클러스터가 맞는지 확인했고, kubelet은 토큰으로 자기 인증서를 요청했습니다(`kubectl get csr`). 이어서 kubelet이 Node를 만들자 기다리던 Pod가 배정되었습니다.

  - id: leave
    text:
      en: '`worker-1` is being retired. Join `node-b` to replace it. Then move the Pods off `worker-1`, undo its kubeadm setup, and remove the node from the cluster.'
      ko: '`worker-1`을 폐기하려 합니다. 대신 `node-b`를 조인하세요. 그런 다음 `worker-1`의 Pod를 옮기고, 그 머신의 kubeadm 설정을 되돌린 뒤, 클러스터에서 제거하세요.'
    exam: true
    hints:
      - en: 'Make room first: `ssh node-b $(ssh cp-1 kubeadm token create --print-join-command)`.'
        ko: 먼저 자리를 마련하세요. `ssh node-b $(ssh cp-1 kubeadm token create --print-join-command)`
      - en: '`kubectl drain worker-1 --ignore-daemonsets` evicts the Pods while their kubelet can still stop them gracefully.'
        ko: '`kubectl drain worker-1 --ignore-daemonsets`는 kubelet이 아직 Pod를 정상 종료할 수 있을 때 Pod를 축출합니다.'
      - en: Then run `ssh worker-1 kubeadm reset -f`, and finally `kubectl delete node worker-1`.
        ko: 이어서 `ssh worker-1 kubeadm reset -f`를, 마지막으로 `kubectl delete node worker-1`을 실행하세요.
    check:
      - ready: deployment/web
        jsonpath: '{.spec.replicas}'
        atLeast: 3
        label:
          en: '`web` has 3 ready Pods'
          ko: '`web`의 Pod 3개가 준비되었습니다'
        found:
          en: It is scaled to only ${{ value }}.
          ko: 원하는 개수가 ${{ value }}개뿐입니다.
      - sent: /pods/web-\S+/eviction
        response: ^2
        label:
          en: '`worker-1` was drained'
          ko: '`worker-1`을 드레인했습니다'
        found:
          en: No `web` Pod was evicted.
          ko: 축출된 `web`의 Pod가 없습니다.
      - run: ssh worker-1 test ! -e /etc/kubernetes/kubelet.conf
        label:
          en: It has no credentials left
          ko: 그 머신에 인증 정보가 남아 있지 않습니다
        found:
          en: It still has `kubelet.conf` or is powered off.
          ko: '`kubelet.conf`가 남아 있거나 머신에 접속할 수 없습니다.'
      - get: node/worker-1
        fails: true
        label:
          en: Its Node object is deleted
          ko: Node가 삭제되었습니다
    solution:
      - run: ssh node-b $(ssh cp-1 kubeadm token create --print-join-command)
      - run: kubectl drain worker-1 --ignore-daemonsets
      - run: ssh worker-1 kubeadm reset -f
      - run: kubectl delete node worker-1
    after:
      en: 'Each step cleans up something different: `drain` evicts the Pods, `reset` cleans the machine, and `delete` removes the Node object. Without the reset, the kubelet would register the Node again the next time it started.'
      ko: 단계마다 정리하는 곳이 다릅니다. `drain`은 Pod를, `reset`은 머신을, `delete`는 API를 정리합니다. reset을 하지 않으면 kubelet이 다음에 시작될 때 Node를 다시 등록합니다.
    result:
      view: cluster
      focus: [Deployment/default/web]
