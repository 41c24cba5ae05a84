id: cluster
title:
  en: Cluster administration
  ko: 클러스터 관리
about:
  en: Log in to the machines to add a node, upgrade the cluster, restore etcd, and fix a kubelet and an API server.
  ko: 머신에 직접 접속해 노드를 추가하고, 업그레이드하고, etcd를 복원하고, kubelet과 API 서버를 고칩니다.
lessons:
  - join.yaml
  - broken-kubelet.yaml
  - broken-api-server.yaml
  - etcd-restore.yaml
  - upgrade.yaml
