id: first
title:
  en: First steps
  ko: 첫걸음
about:
  en: Start here if you know Docker. In 30 minutes, one container grows into a small shop.
  ko: Docker를 안다면 여기서 시작하세요. 30분 동안 컨테이너 하나를 작은 쇼핑몰로 키웁니다.
lessons:
  - first-pod.yaml
  - first-deployment.yaml
  - first-service.yaml
  - first-config.yaml
  - first-storage.yaml
  - first-way-in.yaml
  - first-rollout.yaml
  - first-repair.yaml
