id: config
title:
  en: Configuration, storage, security
  ko: 설정, 스토리지, 보안
about:
  en: Configure Pods, keep their data, and control what they are allowed to do.
  ko: Pod가 이미지 밖에서 받는 것, Pod보다 오래 남는 것, Pod에 허용되는 것을 다룹니다.
lessons:
  - config-variables.yaml
  - config-files.yaml
  - secrets.yaml
  - claims.yaml
  - what-survives.yaml
  - service-account.yaml
  - who-may.yaml
  - security-context.yaml
  - pod-security.yaml
  - limits.yaml
