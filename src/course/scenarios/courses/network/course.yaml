id: network
title:
  en: Services and networking
  ko: Service와 네트워킹
about:
  en: Learn how traffic flows between Pods, through Services, and from outside, and how policies restrict that traffic.
  ko: Pod 사이, Service, 클러스터 외부, 네트워크 정책을 지나는 패킷을 따라갑니다.
lessons:
  - pod-network.yaml
  - endpoints.yaml
  - dns.yaml
  - node-port.yaml
  - ingress.yaml
  - policy-ingress.yaml
  - policy-egress.yaml
  - rule-cost.yaml
  - session-affinity.yaml
  - source-address.yaml
