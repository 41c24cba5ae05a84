id: etcd-restore
title:
  en: Back up and restore etcd
  ko: etcd 백업과 복원
minutes: 6
domains: [cka/architecture]
background: chapter-nodes/backup
about:
  en: Restore an etcd snapshot to recover a deleted object, and see how that reverts every other object too.
  ko: 클러스터의 오브젝트는 모두 etcd에 있습니다. 스냅샷은 삭제된 것을 되살리지만 나머지도 함께 그 시점으로 되돌립니다.
start:
  cluster: small
  steps:
    - run: kubectl create deployment shop --image=traefik/whoami:v1.11 --replicas=2
    - wait: 4s
tasks:
  - id: save
    text:
      en: Save a snapshot of etcd as the file `/opt/backup.db` on the machine `cp-1`. Log in with `ssh cp-1`; `etcdctl` is installed there.
      ko: etcd의 스냅샷을 머신 `cp-1`의 `/opt/backup.db` 파일로 저장하세요. `ssh cp-1`로 접속하면 `etcdctl`을 쓸 수 있습니다.
    exam: true
    view: cluster
    panel: terminal
    let:
      uid:
        get: deployment/shop
        jsonpath: '{.metadata.uid}'
    hints:
      - en: 'The command is `etcdctl snapshot save FILE`, but etcd accepts only clients with a certificate: `ssh cp-1 ls /etc/kubernetes/pki/etcd`.'
        ko: 명령은 `etcdctl snapshot save FILE`이지만 etcd는 인증서가 있는 클라이언트에만 응답합니다. `ssh cp-1 ls /etc/kubernetes/pki/etcd`로 찾아보세요.
      - en: On `cp-1`, enter that directory with `cd /etc/kubernetes/pki/etcd`. Then run `etcdctl snapshot save FILE --cacert ca.crt --cert server.crt --key server.key`, and log out with `exit`.
        ko: '`cp-1`에서 `cd /etc/kubernetes/pki/etcd`로 이동해 `etcdctl snapshot save FILE --cacert ca.crt --cert server.crt --key server.key`를 실행하세요. 끝나면 `exit`로 나옵니다.'
    check:
      - run: ssh cp-1 etcdutl snapshot status /opt/backup.db
        label:
          en: '`/opt/backup.db` on `cp-1` is a snapshot'
          ko: '`cp-1`의 `/opt/backup.db`가 스냅샷입니다'
        found:
          en: ${{ value }}
          ko: ${{ value }}
    solution:
      - run: ssh cp-1 'cd /etc/kubernetes/pki/etcd && etcdctl --cacert ca.crt --cert server.crt --key server.key snapshot save /opt/backup.db'
    after:
      en: The file contains every object, including Secrets, but no data from volumes. In production, copy the backup off the machine and protect it like a password.
      ko: 이 파일에는 Secret을 포함한 모든 오브젝트가 들어 있지만 볼륨의 데이터는 없습니다. 실제 백업은 다른 머신으로 옮겨 비밀번호처럼 보관합니다.

  - id: accident
    text:
      en: 'Make a change after the backup: run `kubectl run later --image=nginx:1.27`. Then simulate an accident: `kubectl delete deployment shop`.'
      ko: 백업 뒤에도 작업은 이어집니다. `kubectl run later --image=nginx:1.27`을 실행하세요. 그런 다음 `kubectl delete deployment shop`으로 사고를 내 보세요.
    check:
      - ready: pod/later
        label:
          en: The Pod `later` is ready
          ko: Pod `later`가 준비되었습니다
      - get: deployment/shop
        fails: true
        label:
          en: The Deployment `shop` is gone
          ko: Deployment `shop`이 없습니다
    solution:
      - run: kubectl run later --image=nginx:1.27
      - run: kubectl delete deployment shop
    after:
      en: The Deployment and its Pods are gone, and you do not have its manifest. The only copy is in the snapshot.
      ko: Deployment가 Pod와 함께 사라졌고 매니페스트를 가진 사람도 없습니다. 이제 스냅샷에만 남아 있습니다.

  - id: restore
    text:
      en: Recover the deleted Deployment `shop`. Restore the snapshot `/opt/backup.db` on `cp-1`, and make etcd use the restored data.
      ko: 삭제된 Deployment `shop`을 되살리세요. `cp-1`에서 스냅샷 `/opt/backup.db`를 복원하고, etcd가 복원된 데이터를 쓰게 하면 됩니다.
    exam: true
    question:
      text:
        en: What will happen to the Pod `later`?
        ko: Pod `later`는 어떻게 될까요?
      observe:
        get: pod/later
        cel: ok
      options:
        - value: true
          text:
            en: It stays
            ko: 남습니다
        - value: false
          text:
            en: It disappears
            ko: 사라집니다
    hints:
      - en: 'A restore only writes a new data directory: `ssh cp-1 etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/etcd-restored`.'
        ko: 복원은 새 데이터 디렉터리를 만들 뿐입니다. `ssh cp-1 etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/etcd-restored`
      - en: etcd is a static Pod and gets its data from the volume `etcd-data`. After `ssh cp-1`, run `vi /etc/kubernetes/manifests/etcd.yaml`.
        ko: etcd는 스태틱 Pod이고 데이터는 볼륨 `etcd-data`에서 읽습니다. `ssh cp-1`로 접속해 `vi /etc/kubernetes/manifests/etcd.yaml`을 실행하세요.
      - en: Near the end of the file, set the `path` of that volume to the new directory. Press `i` to edit. To save, press Esc and enter `:wq`.
        ko: '`i`를 누르고, 파일 끝부분에서 그 볼륨의 `path`를 새 디렉터리로 바꾸세요. Esc를 누르고 `:wq`를 입력하면 저장됩니다.'
    check:
      - get: deployment/shop
        jsonpath: '{.metadata.uid}'
        equals: ${{ uid }}
        label:
          en: The original `shop` is back
          ko: 원래의 `shop`이 돌아왔습니다
        found:
          en: This is a new object with the same name.
          ko: 이름만 같은 새 오브젝트입니다.
      - run: kubectl logs deployment/shop --request-timeout=2s
        label:
          en: The API responds, and a `shop` Pod is running
          ko: API가 응답하고 `shop`의 Pod가 실행 중입니다
        found:
          en: '`kubectl logs deployment/shop` fails.'
          ko: '`kubectl logs deployment/shop`이 실패합니다.'
    within: 2m
    solution:
      - run: ssh cp-1 etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/etcd-restored
      - run: 'ssh cp-1 "sed -i ''s#path: /var/lib/etcd\$#&-restored#'' /etc/kubernetes/manifests/etcd.yaml"'
    after:
      en: The whole cluster reverted to the state in the snapshot, so the kubelet starts the `shop` Pods again and stops `later`. In production, stop the API servers first, restore every etcd member, and restart the other components, whose caches are newer than the snapshot.
      ko: 클러스터 전체가 스냅샷 시점으로 돌아갔습니다. kubelet은 `shop`의 Pod를 다시 시작하고 `later`를 중지합니다. 운영 환경에서는 API 서버를 먼저 중지하고 모든 멤버를 복원한 뒤, 스냅샷 이후의 캐시를 가진 다른 컴포넌트도 재시작합니다.
    result:
      view: application
