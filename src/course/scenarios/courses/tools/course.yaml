id: tools
title:
  en: Tools and scheduling
  ko: 도구와 스케줄링
about:
  en: Debug containers, control scheduling, and work with Helm, Kustomize, custom resources, and Gateways.
  ko: 컨테이너 안을 들여다보고, 스케줄러에 조건을 주고, Helm, Kustomize, 직접 만든 리소스, Gateway를 다룹니다.
lessons:
  - logs-and-debug.yaml
  - init-and-sidecar.yaml
  - affinity.yaml
  - priority.yaml
  - helm.yaml
  - kustomize.yaml
  - custom-resources.yaml
  - gateway.yaml
