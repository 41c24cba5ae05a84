id: shop
title:
  en: Write your own shop
  ko: 내 쇼핑몰 작성하기
about:
  en: Grow one shop from a blank file, and write a blog from a specification.
  ko: 빈 파일에서 시작해 쇼핑몰을 키우고, 요구 사항만 보고 블로그를 작성합니다.
lessons:
  - write-pod.yaml
  - write-deployment.yaml
  - write-service.yaml
  - write-probes.yaml
  - write-config.yaml
  - write-ingress.yaml
  - write-blog.yaml
  - write-autoscaler.yaml
  - write-claim.yaml
  - write-policy.yaml
