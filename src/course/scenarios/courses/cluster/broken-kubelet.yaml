id: broken-kubelet
title:
  en: Three nodes are NotReady
  ko: NotReady 노드 세 개
minutes: 6
domains: [cka/troubleshooting]
causes: hidden
background: chapter-nodes/kubelet
about:
  en: Troubleshoot three nodes that have the same symptom but different causes, using systemctl and journalctl.
  ko: 증상은 같은데 원인은 셋입니다. API에는 보이지 않고 systemd와 저널에만 보입니다.
start:
  steps:
    - run: ssh worker-1 systemctl disable --now kubelet
    - run: ssh worker-2 "sed -i 's#pki/ca.crt#pki/ca.pem#' /var/lib/kubelet/config.yaml; systemctl restart kubelet"
    - run: ssh worker-3 "sed -i s/:6443/:6553/ /etc/kubernetes/kubelet.conf; systemctl restart kubelet"
    - wait: 58s
tasks:
  - id: service
    text:
      en: After a night of maintenance, all workers are NotReady. Begin with `worker-1`. Log in with `ssh worker-1` and get the node back to Ready. Your fix must survive a reboot.
      ko: 야간 점검 뒤로 워커가 모두 NotReady입니다. `worker-1`부터 시작합니다. `ssh worker-1`로 접속해, 재부팅한 뒤에도 Ready가 되도록 고치세요.
    exam: true
    view: cluster
    panel: terminal
    hints:
      - en: 'A node stays Ready as long as its kubelet reports its status. The kubelet is a systemd service, not a Pod: `ssh worker-1 systemctl status kubelet | head -5`.'
        ko: 노드는 kubelet이 보고하는 동안 Ready입니다. kubelet은 Pod가 아니라 머신의 서비스입니다. `ssh worker-1 systemctl status kubelet | head -5`을 실행하세요.
      - en: Read the Loaded and Active lines. On the node, `systemctl start NAME` starts a service now, and `systemctl enable NAME` starts it at every boot.
        ko: Loaded와 Active 줄을 읽어 보세요. 노드에서 `systemctl start NAME`은 서비스를 지금 시작하고, `systemctl enable NAME`은 부팅할 때마다 시작되게 합니다.
    check:
      - ready: node/worker-1
        label:
          en: '`worker-1` is Ready'
          ko: '`worker-1`이 Ready입니다'
      - run: ssh worker-1 systemctl is-enabled kubelet
        spoiler: true
        label:
          en: It will be Ready after a reboot too
          ko: 재부팅한 뒤에도 Ready가 됩니다
        found:
          en: The service is `${{ value }}`.
          ko: 서비스가 `${{ value }}` 상태입니다.
    solution:
      - run: ssh worker-1 systemctl enable --now kubelet
    after:
      en: The service was stopped and disabled. `inactive (dead)` means that systemd is not trying to run it, so there is no error to look for. Type `exit` if you are still on the node.
      ko: 서비스가 중지되고 비활성화되어 있었습니다. `inactive (dead)`는 아무도 실행하려 하지 않는다는 뜻이므로 찾아볼 오류도 없습니다. 아직 노드에 접속해 있다면 `exit`로 나오세요.

  - id: config
    text:
      en: '`worker-2` is NotReady too, and starting its kubelet does not help. Find out why, and get the node back to Ready.'
      ko: '`worker-2`도 NotReady인데 kubelet을 시작해도 소용이 없습니다. 이유를 찾아 Ready로 만드세요.'
    exam: true
    hints:
      - en: '`activating (auto-restart)` means that the kubelet keeps starting and exiting. To see the error, run `ssh worker-2 journalctl -u kubelet -n 5`.'
        ko: '`activating (auto-restart)`는 kubelet이 시작했다가 곧 종료된다는 뜻입니다. `ssh worker-2 journalctl -u kubelet -n 5`에서 마지막 오류를 보세요.'
      - en: The kubelet cannot open a file. List the existing files with `ssh worker-2 ls /etc/kubernetes/pki`.
        ko: 파일 하나를 열지 못합니다. `ssh worker-2 ls /etc/kubernetes/pki`로 실제로 있는 파일을 확인하세요.
      - en: After `ssh worker-2`, run `vi /var/lib/kubelet/config.yaml`. Correct `clientCAFile`. Press `i` to edit. To save, press Esc and type `:wq`.
        ko: '`ssh worker-2`로 접속해 `vi /var/lib/kubelet/config.yaml`을 실행하세요. `i`를 눌러 `clientCAFile`을 고치고, Esc를 누른 뒤 `:wq`로 저장하세요.'
    check:
      - ready: node/worker-2
        label:
          en: '`worker-2` is Ready'
          ko: '`worker-2`가 Ready입니다'
      - run: ssh worker-2 cat /var/lib/kubelet/config.yaml | grep -q '^ *clientCAFile:.*/'
        spoiler: true
        label:
          en: Its kubelet still verifies client certificates
          ko: kubelet이 여전히 클라이언트 인증서를 검증합니다
        found:
          en: Without `clientCAFile`, it cannot authenticate the API server.
          ko: '`clientCAFile`이 없으면 API 서버를 알아볼 수 없습니다.'
    solution:
      - run: ssh worker-2 "sed -i s/ca.pem/ca.crt/ /var/lib/kubelet/config.yaml; systemctl restart kubelet"
    after:
      en: The configuration referred to a file that does not exist. systemd restarts a failing kubelet every 10 seconds, and the journal records the same error each time. `systemctl cat kubelet` shows which files the service reads.
      ko: 설정에 없는 파일이 적혀 있었습니다. 종료된 kubelet은 10초마다 다시 시작되고 그때마다 같은 오류를 저널에 남깁니다. kubelet이 읽는 파일은 `systemctl cat kubelet`으로 알 수 있습니다.

  - id: address
    text:
      en: On `worker-3`, the kubelet is `active (running)`, but the node is NotReady. Get the node back to Ready.
      ko: '`worker-3`의 kubelet은 `active (running)`인데도 노드는 NotReady입니다. Ready로 만드세요.'
    exam: true
    hints:
      - en: A running kubelet can still fail to report its status. Read `ssh worker-3 journalctl -u kubelet -n 5`.
        ko: 실행 중이라고 보고까지 되는 것은 아닙니다. `ssh worker-3 journalctl -u kubelet -n 5`를 읽어 보세요.
      - en: 'Compare the address in the error with the one that a healthy node uses: `ssh worker-1 grep server: /etc/kubernetes/kubelet.conf`.'
        ko: '오류에 나온 주소를 정상 노드의 것과 비교하세요. `ssh worker-1 grep server: /etc/kubernetes/kubelet.conf`'
      - en: After `ssh worker-3`, correct the address with `vi /etc/kubernetes/kubelet.conf`. The kubelet reads the file only at startup, so run `systemctl restart kubelet`.
        ko: '`ssh worker-3`으로 접속해 `vi /etc/kubernetes/kubelet.conf`로 주소를 고치세요. kubelet은 이 파일을 시작할 때만 읽으므로 `systemctl restart kubelet`도 실행해야 합니다.'
    check:
      - ready: node/worker-3
        label:
          en: '`worker-3` is Ready'
          ko: '`worker-3`이 Ready입니다'
    solution:
      - run: ssh worker-3 "sed -i s/:6553/:6443/ /etc/kubernetes/kubelet.conf; systemctl restart kubelet"
    after:
      en: 'The kubelet tried to reach the API server on the wrong port. The approach was the same each time: run `systemctl status`, read the journal, fix the file that the error points to, and restart the service.'
      ko: kubelet이 API 서버의 엉뚱한 포트로 접속하고 있었습니다. 순서는 세 번 모두 같았습니다. `systemctl status`, 저널, 저널이 가리키는 파일, 그리고 재시작입니다.
    result:
      view: cluster
      light: [worker-3]
