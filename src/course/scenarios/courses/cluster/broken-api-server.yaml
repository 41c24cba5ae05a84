id: broken-api-server
title:
  en: The API server does not start
  ko: 시작되지 않는 API 서버
minutes: 6
domains: [cka/troubleshooting, cka/architecture]
causes: hidden
background: chapter-nodes/manifest
about:
  en: When kubectl is unavailable, troubleshoot the control plane with the kubelet's journal and crictl.
  ko: kubectl을 쓸 수 없을 때는 kubelet의 저널과 crictl로 원인을 찾습니다.
start:
  cluster: small
  steps:
    - run: kubectl create deployment web --image=traefik/whoami:v1.11 --replicas=2
    - wait: 3s
    - run: ssh cp-1 "sed -i 's/127.0.0.1:2379/127.0.0.1:2479/; s/^metadata:/metadata;/' /etc/kubernetes/manifests/kube-apiserver.yaml"
    - wait: 5s
tasks:
  - id: manifest
    text:
      en: Someone has edited the API server's configuration, and `kubectl get nodes` cannot connect. On `cp-1`, the API server does not even have a container. Log in with `ssh cp-1`, and get the kubelet to create that container.
      ko: 누군가 API 서버 설정을 고친 뒤로 `kubectl get nodes`가 거부됩니다. `cp-1`에는 API 서버의 컨테이너조차 없습니다. `ssh cp-1`로 접속해 kubelet이 컨테이너를 만들게 하세요.
    view: cluster
    panel: terminal
    hints:
      - en: 'The API server is a static Pod: the kubelet runs it from a file in `/etc/kubernetes/manifests`. `ssh cp-1 crictl ps -a` lists the containers without using the Kubernetes API.'
        ko: API 서버는 kubelet이 `/etc/kubernetes/manifests`의 파일을 읽어 실행하는 스태틱 Pod입니다. `ssh cp-1 crictl ps -a`는 API 없이도 컨테이너를 보여 줍니다.
      - en: "Without a container, there are no container logs. Check the kubelet's journal: `ssh cp-1 journalctl -u kubelet | grep manifests | tail -1`."
        ko: 컨테이너가 없으면 로그도 없으니 kubelet 쪽을 봐야 합니다. `ssh cp-1 journalctl -u kubelet | grep manifests | tail -1`
      - en: After `ssh cp-1`, run `vi /etc/kubernetes/manifests/kube-apiserver.yaml`. The mistake is just above the line mentioned in the error. Press `i` to edit. To save, press Esc and type `:wq`.
        ko: '`ssh cp-1`로 접속해 `vi /etc/kubernetes/manifests/kube-apiserver.yaml`을 실행하세요. 잘못된 곳은 오류에 나온 줄의 바로 윗줄입니다. `i`를 눌러 고치고, Esc를 누른 뒤 `:wq`로 저장하세요.'
    check:
      - run: ssh cp-1 crictl ps -a -q --name kube-apiserver | grep -q .
        label:
          en: '`cp-1` has a `kube-apiserver` container'
          ko: '`cp-1`에 컨테이너 `kube-apiserver`가 있습니다'
        found:
          en: crictl does not list one.
          ko: crictl 목록에 없습니다.
    solution:
      - run: ssh cp-1 "sed -i 's/^metadata;/metadata:/' /etc/kubernetes/manifests/kube-apiserver.yaml"
    after:
      en: One wrong character made the file invalid, so the kubelet did not know about the Pod. You did not need to restart the kubelet, because it watches the directory. The `web` Pods have been running all along.
      ko: 글자 하나 때문에 파일을 읽을 수 없어, kubelet에게는 그 Pod가 없는 것과 같았습니다. kubelet은 이 폴더를 감시하므로 재시작할 필요가 없습니다. 그동안에도 `web`의 Pod는 계속 실행되었습니다.

  - id: flag
    text:
      en: The API server on `cp-1` has a container, but kubectl still gets no response. Find the cause and fix it.
      ko: '`cp-1`에 API 서버의 컨테이너는 있지만 kubectl은 여전히 응답을 받지 못합니다. 이유를 찾아 API가 동작하게 하세요.'
    exam: true
    hints:
      - en: "You can read a container's logs even after it has exited: `ssh cp-1 'crictl logs $(crictl ps -a -q --name kube-apiserver | head -1)'`."
        ko: 컨테이너의 로그는 종료된 뒤에도 남습니다. `ssh cp-1 'crictl logs $(crictl ps -a -q --name kube-apiserver | head -1)'`
      - en: 'The API server cannot reach etcd. See where etcd listens: `ssh cp-1 grep listen-client /etc/kubernetes/manifests/etcd.yaml`.'
        ko: etcd에 연결하지 못합니다. etcd가 리슨하는 주소를 확인하세요. `ssh cp-1 grep listen-client /etc/kubernetes/manifests/etcd.yaml`
      - en: Correct `--etcd-servers` in `/etc/kubernetes/manifests/kube-apiserver.yaml`.
        ko: '`/etc/kubernetes/manifests/kube-apiserver.yaml`의 `--etcd-servers`를 고치세요.'
    check:
      - run: kubectl get deployment web --request-timeout=2s
        label:
          en: The API responds, and `web` still exists
          ko: API가 응답하고 `web`도 그대로 있습니다
        found:
          en: '`kubectl get deployment web` fails.'
          ko: '`kubectl get deployment web`이 실패합니다.'
      - run: ssh cp-1 grep -q listen-client-urls=.*127.0.0.1:2379 /etc/kubernetes/manifests/etcd.yaml
        spoiler: true
        label:
          en: etcd still listens on its usual port
          ko: etcd는 원래 포트를 그대로 씁니다
        found:
          en: etcdctl and backup scripts expect port 2379.
          ko: etcdctl과 백업 스크립트는 2379번 포트를 씁니다.
    solution:
      - run: ssh cp-1 sed -i s/127.0.0.1:2479/127.0.0.1:2379/ /etc/kubernetes/manifests/kube-apiserver.yaml
    after:
      en: The API server tried to reach etcd on the wrong port. If there is no container, read the kubelet's journal; otherwise, use `crictl logs`. The scheduler and the controller manager recover on their own after their back-off delay.
      ko: API 서버가 엉뚱한 포트에서 etcd를 찾고 있었습니다. 컨테이너가 없으면 kubelet의 저널을, 있으면 `crictl logs`를 읽으세요. 스케줄러와 컨트롤러 매니저는 백오프가 끝나면 스스로 돌아옵니다.

  - id: change
    text:
      en: Now make the intended change. Configure the API server on `cp-1` to accept NodePorts from 20000 to 32767. First, back up its manifest to a safe location.
      ko: 이제 원래 하려던 변경을 합니다. `cp-1`의 API 서버가 20000부터 32767까지의 NodePort를 허용하게 하세요. 고치기 전에 매니페스트 사본을 안전한 곳에 두는 것이 좋습니다.
    exam: true
    hints:
      - en: 'The kubelet reads every file in the manifests directory, including `.bak` files, so put the copy elsewhere: `ssh cp-1 cp /etc/kubernetes/manifests/kube-apiserver.yaml /root/`.'
        ko: kubelet은 매니페스트 폴더의 파일을 `.bak`까지 모두 읽습니다. 사본은 다른 곳에 두세요. `ssh cp-1 cp /etc/kubernetes/manifests/kube-apiserver.yaml /root/`
      - en: Add the line `- --service-node-port-range=20000-32767` to the `command` list, with the same indentation as the other flags.
        ko: '`command` 목록에 `- --service-node-port-range=20000-32767` 줄을 위아래와 같은 들여쓰기로 추가하세요.'
    warnings:
      - when:
          run: ssh cp-1 ls /etc/kubernetes/manifests | grep -c apiserver
          atLeast: 2
        text:
          en: The manifests directory has two files for the API server, and the kubelet runs only one of them. Move the copy to another directory.
          ko: 매니페스트 폴더에 API 서버 파일이 둘인데 kubelet은 그중 하나만 실행합니다. 사본을 폴더 밖으로 옮기세요.
    check:
      - run: kubectl get deployment web --request-timeout=2s
        label:
          en: The API responds
          ko: API가 응답합니다
        found:
          en: '`kubectl get deployment web` fails.'
          ko: '`kubectl get deployment web`이 실패합니다.'
      - run: for p in 19999 20000 32767; do kubectl create service nodeport test-$p --tcp=80 --node-port=$p --request-timeout=2s >/dev/null 2>&1 && echo $p; done | xargs
        equals: 20000 32767
        label:
          en: It accepts NodePorts 20000 and 32767, but not 19999
          ko: NodePort 20000과 32767은 허용하고 19999는 거부합니다
        found:
          en: 'Accepted: ${{ value }}'
          ko: '허용되는 값: ${{ value }}'
    solution:
      - run: ssh cp-1 cp /etc/kubernetes/manifests/kube-apiserver.yaml /root/
      - run: ssh cp-1 "sed -i 's/^    - kube-apiserver$/&\n    - --service-node-port-range=20000-32767/' /etc/kubernetes/manifests/kube-apiserver.yaml"
    after:
      en: The kubelet replaced the container. With only one control plane node, the API was briefly unavailable. `kubeadm upgrade` regenerates the manifest, so add permanent flags to the `kubeadm-config` ConfigMap too.
      ko: kubelet이 컨테이너를 교체했고, 컨트롤 플레인 노드가 하나라서 그동안 API가 끊겼습니다. `kubeadm upgrade`는 이 파일을 새로 쓰므로, 계속 쓸 플래그는 ConfigMap `kubeadm-config`에도 적어야 합니다.
    result:
      view: terminal
      do:
        - run: kubectl create service nodeport web --tcp=80 --node-port=20080
