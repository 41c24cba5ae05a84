id: source-address
title:
  en: Preserve the client's source IP
  ko: 클라이언트의 출발지 주소
minutes: 4
domains: [ckne/services, cka/networking]
background: chapter-proxy/source-address
about:
  en: Make a Pod see the real IP address of an external client.
  ko: Pod가 외부 클라이언트의 실제 IP 주소를 볼 수 있게 합니다.
start:
  steps:
    - run: kubectl create deployment web --image=traefik/whoami:v1.11 --replicas=1
    - run: kubectl expose deployment web --port=80 --type=LoadBalancer
    - wait: 10s
tasks:
  - id: keep
    text:
      en: Press **Send** to call `${{ ip }}` from outside. The Pod does not see the client's address, 198.51.100.10. In the **Terminal**, change the Service `web` so that its Pod sees this address.
      ko: '**보내기**를 눌러 외부에서 `${{ ip }}`에 접속하면 Pod에는 방문자의 주소 198.51.100.10이 보이지 않습니다. 이 주소가 보이도록 **터미널**에서 Service `web`을 고치세요.'
    exam: true
    view: traffic
    let:
      ip:
        get: service/web
        jsonpath: '{.status.loadBalancer.ingress[0].ip}'
      port:
        get: service/web
        jsonpath: '{.spec.ports[0].nodePort}'
    question:
      text:
        en: Will a node without the Pod still respond on the node port?
        ko: 그 뒤에도 Pod가 없는 노드가 노드 포트로 응답할까요?
      observe:
        request: http://10.0.0.11:${{ port }}
        cel: ok
      options:
        - value: 'true'
          text:
            en: Yes
            ko: 예
        - value: 'false'
          text:
            en: No
            ko: 아니요
    hints:
      - en: A node that can forward traffic to other nodes replaces the source address so that the reply returns through the same node.
        ko: 다른 노드로 전달할 수도 있는 노드는 응답이 자신을 거쳐 돌아오도록 출발지 주소를 바꿉니다.
      - en: See `kubectl explain service.spec.externalTrafficPolicy`.
        ko: '`kubectl explain service.spec.externalTrafficPolicy`를 참고하세요.'
    check:
      - request: http://${{ ip }}
        cel: "output.find('RemoteAddr: [0-9.]+').replace('RemoteAddr: ', '')"
        equals: 198.51.100.10
        label:
          en: The Pod sees the address 198.51.100.10
          ko: Pod에 주소 198.51.100.10이 보입니다
        found:
          en: It sees `${{ value }}`.
          ko: 보이는 주소는 `${{ value }}`입니다.
    for: 1s
    solution:
      - run: kubectl patch service web -p '{"spec":{"externalTrafficPolicy":"Local"}}'
    after:
      en: With `Local`, a node delivers traffic only to its own Pods and needs no source NAT. Nodes without a Pod drop the traffic, so the load balancer skips those nodes.
      ko: '`Local`이면 노드는 자기 Pod에만 전달하므로 SNAT가 필요 없습니다. Pod가 없는 노드는 트래픽을 버리기 때문에 로드 밸런서가 대상에서 뺍니다.'

  - id: all
    text:
      en: Keep this setting, and make all 3 workers respond on the node port ${{ port }}.
      ko: 이 설정을 유지한 채 워커 3개가 모두 ${{ port }}번 노드 포트로 응답하게 하세요.
    hints:
      - en: Each worker needs a Pod of its own.
        ko: 워커마다 자기 Pod가 있어야 합니다.
    check:
      - request: http://10.0.0.21:${{ port }}
        cel: "output.find('RemoteAddr: [0-9.]+').replace('RemoteAddr: ', '')"
        equals: 198.51.100.10
        label:
          en: '`worker-1` responds, and the Pod sees the client IP'
          ko: '`worker-1`이 응답하고 Pod에 방문자의 주소가 보입니다'
        found:
          en: It sees `${{ value }}`.
          ko: 보이는 주소는 `${{ value }}`입니다.
      - request: http://10.0.0.22:${{ port }}
        cel: "output.find('RemoteAddr: [0-9.]+').replace('RemoteAddr: ', '')"
        equals: 198.51.100.10
        label:
          en: '`worker-2` responds, and the Pod sees the client IP'
          ko: '`worker-2`가 응답하고 Pod에 방문자의 주소가 보입니다'
        found:
          en: It sees `${{ value }}`.
          ko: 보이는 주소는 `${{ value }}`입니다.
      - request: http://10.0.0.23:${{ port }}
        cel: "output.find('RemoteAddr: [0-9.]+').replace('RemoteAddr: ', '')"
        equals: 198.51.100.10
        label:
          en: '`worker-3` responds, and the Pod sees the client IP'
          ko: '`worker-3`이 응답하고 Pod에 방문자의 주소가 보입니다'
        found:
          en: It sees `${{ value }}`.
          ko: 보이는 주소는 `${{ value }}`입니다.
    solution:
      - run: kubectl scale deployment web --replicas=3
    after:
      en: The load balancer distributes traffic across nodes, not Pods. With `Local`, the load is even only if the Pods are spread evenly.
      ko: 로드 밸런서는 Pod가 아닌 노드 단위로 분산합니다. `Local`에서는 Pod가 노드에 고르게 퍼져 있어야 부하도 고르게 나뉩니다.
    result:
      show: service
      subject: Service/default/web
