id: workloads
title:
  en: Running workloads
  ko: 워크로드 운영
about:
  en: Release, roll back, scale, and move applications while they serve traffic.
  ko: 서비스를 유지하면서 애플리케이션을 배포하고, 되돌리고, 늘리고, 옮깁니다.
lessons:
  - rollout.yaml
  - rollback.yaml
  - canary.yaml
  - jobs.yaml
  - daemon-sets.yaml
  - stateful-sets.yaml
  - autoscaling.yaml
  - drain.yaml
