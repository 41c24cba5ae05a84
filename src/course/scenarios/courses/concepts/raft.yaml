id: raft
title:
  en: etcd leader election and quorum
  ko: etcd와 과반수
minutes: 3
domains: [kcna/fundamentals, cka/architecture]
background: chapter-control-plane/election
about:
  en: Watch etcd elect a leader, lose its majority, and recover.
  ko: etcd가 리더를 선출하고, 과반수를 잃었다가 복구됩니다.
start:
  cluster: default
  pace: story
tasks:
  - id: elect
    text:
      en: The etcd leader is on `${{ first }}`. Select this node on the map and press **Power off** in the inspector.
      ko: etcd 리더는 `${{ first }}`에 있습니다. 지도에서 이 노드를 선택하고 인스펙터의 **전원 끄기**를 누르세요.
    let:
      first:
        cel: leaders.etcd
    select: Node/${{ first }}
    question:
      text:
        en: Two members are left. What happens to the next write?
        ko: 멤버가 2개 남습니다. 다음 쓰기 요청은 어떻게 될까요?
      observe:
        run: kubectl create configmap write-test
        cel: ok
      options:
        - value: 'true'
          text:
            en: It is stored
            ko: 저장됩니다
        - value: 'false'
          text:
            en: It fails
            ko: 실패합니다
    hints:
      - en: On the map, **Look inside** shows each member's role and log. After an election, **Last election** replays its timers and votes.
        ko: '지도의 **내부 보기**에서 멤버별 역할과 로그를 볼 수 있습니다. 선출이 끝난 뒤 **지난 선출 보기**를 누르면 타이머와 투표를 다시 보여 줍니다.'
    warnings:
      - when: { cel: "off.exists(m, m.startsWith('cp-') && m != vars.first)" }
        text:
          en: Only `${{ first }}` should be off, because an election needs the other two members. Power the other machine on again.
          ko: 선출에는 나머지 멤버 2개가 필요하므로 `${{ first }}`만 꺼야 합니다. 다른 머신의 전원을 다시 켜세요.
    check:
      - cel: vars.first in off
        label:
          en: '`${{ first }}` is powered off'
          ko: '`${{ first }}`의 전원이 꺼져 있습니다'
        found:
          en: It is still powered on.
          ko: 전원이 켜져 있습니다.
      - cel: leaders.?etcd.orValue(vars.first) != vars.first
        label:
          en: Another member is the etcd leader
          ko: 다른 멤버가 etcd의 리더입니다
        found:
          en: No other member has been elected yet.
          ko: 아직 새 리더가 선출되지 않았습니다.
    solution:
      - fault:
          kind: stop
          target: ${{ first }}
          how: power
    after:
      en: Each follower waits for a heartbeat, with a random timeout of 1 to 2 seconds. One follower timed out, requested votes, and won a majority (2 of 3), so it is the leader for the next term.
      ko: 팔로워는 저마다 무작위로 정한 1~2초 동안 하트비트를 기다립니다. 시간이 다 된 멤버가 투표를 요청해 과반수(3표 중 2표)를 얻고 다음 임기의 리더가 되었습니다.

  - id: lost
    text:
      en: Now power off the new leader, `${{ second }}`.
      ko: 새 리더인 `${{ second }}`의 전원도 끄세요.
    let:
      second:
        cel: leaders.etcd
    select: Node/${{ second }}
    question:
      text:
        en: One member is left. What happens to the next write?
        ko: 멤버가 1개 남습니다. 다음 쓰기 요청은 어떻게 될까요?
      observe:
        run: kubectl create configmap write-test
        cel: ok
      options:
        - value: 'true'
          text:
            en: It is stored
            ko: 저장됩니다
        - value: 'false'
          text:
            en: It fails
            ko: 실패합니다
    check:
      - cel: off.filter(m, m.startsWith('cp-')).size()
        atLeast: 2
        label:
          en: Two control plane machines are powered off
          ko: 컨트롤 플레인 머신 2대의 전원이 꺼져 있습니다
        found:
          en: 'Powered off: ${{ value }}.'
          ko: ${{ value }}대입니다.
      - cel: leaders.?etcd.orValue('')
        equals: ''
        label:
          en: etcd has no leader
          ko: etcd에 리더가 없습니다
        found:
          en: '`${{ value }}` is the leader.'
          ko: 리더는 `${{ value }}`입니다.
    for: 3s
    solution:
      - fault:
          kind: stop
          target: ${{ second }}
          how: power
    after:
      en: One member out of three is not a majority, so nothing can be written, not even the status of the failed nodes. Pods keep running. Clusters have an odd number of members because four members tolerate only one failure, the same as three. See **3 or 4 members?** under **Look inside**.
      ko: 3개 중 1개는 과반수가 아니어서 노드가 꺼졌다는 사실조차 기록할 수 없습니다. Pod는 계속 실행됩니다. 멤버 수는 홀수로 둡니다. 4개여도 3개일 때처럼 1개까지만 잃을 수 있기 때문입니다. **내부 보기**의 **멤버 3개와 4개 비교**에서 확인하세요.

  - id: heal
    text:
      en: Power on both machines. While an election is shown, press **×** to return to the map.
      ko: 두 머신의 전원을 다시 켜세요. 선출 장면이 나올 때는 **×** 버튼을 누르면 지도로 돌아갑니다.
    hints:
      - en: You can also run `minikube node start NAME` in the terminal, once for each machine.
        ko: 터미널에서 머신마다 `minikube node start NAME` 명령을 실행해도 됩니다.
    let:
      down:
        cel: off.join(' ')
    check:
      - cel: off.join(', ')
        equals: ''
        label:
          en: All machines are powered on
          ko: 모든 머신의 전원이 켜져 있습니다
        found:
          en: 'Still powered off: `${{ value }}`.'
          ko: '전원이 꺼진 머신: `${{ value }}`'
      - cel: "'etcd' in leaders"
        label:
          en: etcd has a leader
          ko: etcd에 리더가 있습니다
        found:
          en: No leader has been elected yet.
          ko: 아직 선출되지 않았습니다.
    for: 2s
    solution:
      - fault:
          kind: start
          target: ${{ down }}
    after:
      en: With a majority, etcd elected a leader again. The members that were down received the entries that they had missed.
      ko: 과반수가 돌아오자 etcd가 다시 리더를 선출했습니다. 꺼져 있던 멤버는 놓친 로그를 받았습니다.
    result:
      view: controlplane
