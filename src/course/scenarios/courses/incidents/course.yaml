id: incidents
title:
  en: Incidents
  ko: 장애 대응
about:
  en: You are on call for a bookshop with live traffic. When a customer complains, your job is to stop the errors.
  ko: 트래픽이 들어오는 온라인 서점의 당직자가 됩니다. 고객의 불만에서 시작해 오류가 사라지면 끝납니다.
lessons:
  - page-not-found.yaml
  - bad-gateway.yaml
  - endless-spinner.yaml
  - nothing-changed.yaml
  - rush-hour.yaml
  - coin-toss.yaml
