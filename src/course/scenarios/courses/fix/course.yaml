id: fix
title:
  en: Break and fix
  ko: 장애 찾아 고치기
about:
  en: 'Practice troubleshooting: find out what is broken and fix it any way you like.'
  ko: 무언가 고장 나 있습니다. 원인을 찾아 원하는 방법으로 고치세요.
lessons:
  - wrong-selector.yaml
  - wrong-port.yaml
  - bad-image.yaml
  - missing-configmap.yaml
  - failing-probe.yaml
  - out-of-memory.yaml
  - unschedulable.yaml
  - taint.yaml
  - quota.yaml
  - broken-dns.yaml
  - lost-node.yaml
  - lost-control-plane.yaml
