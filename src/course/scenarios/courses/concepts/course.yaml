id: concepts
title:
  en: Core concepts
  ko: 핵심 개념
about:
  en: Learn what each component of a cluster does, step by step.
  ko: 클러스터의 컴포넌트와 각각의 역할을 한 단계씩 살펴봅니다.
lessons:
  - template.yaml
  - leaders.yaml
  - raft.yaml
  - scheduler.yaml
  - controllers.yaml
  - kubelet.yaml
  - node.yaml
  - proxy.yaml
  - objects.yaml
  - namespaces.yaml
