id: leaders
title:
  en: Leader election with Leases
  ko: 리더 선출과 Lease
minutes: 2
domains: [kcna/fundamentals, cka/architecture]
background: chapter-control-plane/lease
about:
  en: Power off the active scheduler and watch a standby take over its Lease.
  ko: 리더 스케줄러가 있는 머신의 전원을 끄고, 대기하던 스케줄러가 Lease를 넘겨받는 과정을 봅니다.
start:
  cluster: default
  pace: story
tasks:
  - id: lose
    text:
      en: Of the three schedulers, only the one on `${{ old }}` is active. Select this node on the map, press **Power off** in the inspector, and wait for a new leader.
      ko: 스케줄러 3개 중 `${{ old }}`에 있는 것만 일합니다. 지도에서 이 노드를 선택하고 인스펙터의 **전원 끄기**를 누른 뒤 새 리더를 기다리세요.
    let:
      old:
        cel: leaders['kube-scheduler']
    select: Node/${{ old }}
    check:
      - cel: vars.old in off
        label:
          en: '`${{ old }}` is powered off'
          ko: '`${{ old }}`의 전원이 꺼져 있습니다'
        found:
          en: It is still powered on.
          ko: 전원이 켜져 있습니다.
      - cel: leaders[?'kube-scheduler'].orValue(vars.old) != vars.old
        label:
          en: Another scheduler is the leader
          ko: 다른 스케줄러가 리더입니다
        found:
          en: No other scheduler holds the Lease yet.
          ko: 아직 Lease를 넘겨받은 스케줄러가 없습니다.
    solution:
      - fault:
          kind: stop
          target: ${{ old }}
          how: power
    after:
      en: The leader renews a Lease every 2 seconds. After 15 seconds without a renewal, a standby took over. The other API servers stayed in service because they do not need a leader.
      ko: 리더는 2초마다 Lease를 갱신합니다. 15초 동안 갱신되지 않자 대기하던 스케줄러가 Lease를 넘겨받았습니다. API 서버는 리더가 필요 없어서 나머지 2개가 그대로 요청을 받습니다.

  - id: back
    text:
      en: Select `${{ old }}` and press **Power on**.
      ko: '`${{ old }}` 노드를 선택하고 **전원 켜기**를 누르세요.'
    select: Node/${{ old }}
    question:
      text:
        en: What will its scheduler do?
        ko: 이 노드의 스케줄러는 어떻게 될까요?
      observe:
        cel: leaders['kube-scheduler'] == vars.old
      options:
        - value: 'true'
          text:
            en: It becomes the leader
            ko: 다시 리더가 됩니다
        - value: 'false'
          text:
            en: It stays on standby
            ko: 대기합니다
    check:
      - cel: '!(vars.old in off)'
        label:
          en: '`${{ old }}` is powered on'
          ko: '`${{ old }}`의 전원이 켜져 있습니다'
        found:
          en: It is powered off.
          ko: 전원이 꺼져 있습니다.
      - cel: "'kube-scheduler' in leaders"
        label:
          en: One of the schedulers is the leader
          ko: 스케줄러 중 하나가 리더입니다
        found:
          en: No scheduler holds the Lease.
          ko: Lease를 가진 스케줄러가 없습니다.
    for: 5s
    solution:
      - fault:
          kind: start
          target: ${{ old }}
    after:
      en: A scheduler that comes back online does not take the Lease from its holder. It stays on standby until the Lease expires.
      ko: 돌아온 스케줄러는 현재 리더의 Lease를 빼앗지 않습니다. Lease가 만료될 때까지 대기합니다.
    result:
      view: cluster
      light: [kube-scheduler]
