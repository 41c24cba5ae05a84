# The items of each chapter in 1.3. Teachers' courses without an `edition` have these, and for learners who
# began then, the main ones still finish the chapter. Never remove or move an item here.
# The lectures `more-*` were then parts of the chapters' own.
id: kubernetes
title: Kubernetes
chapters:
  - use: why
    understand: [lecture/chapter-why]
    predict: [experiment/one-machine]
    practice:
      [
        lesson/first-pod,
        lesson/first-deployment,
        lesson/first-service,
        lesson/first-config,
        lesson/first-storage,
        lesson/first-way-in,
        lesson/first-rollout,
      ]
    fix: [lesson/first-repair]
    optional: []
  - use: pods
    understand: [lecture/chapter-pods]
    predict: [experiment/ubuntu, experiment/local-image]
    practice: [lesson/template, lesson/build-image]
    fix: [lesson/bad-image]
    optional: [lecture/more-pods]
  - use: controllers
    understand: [lecture/chapter-controllers]
    predict: [experiment/controllers]
    practice: [lesson/controllers, lesson/jobs, lesson/init-and-sidecar]
    fix: [lesson/undeletable-pod]
    optional: [lecture/more-controllers, experiment/cronjob, lesson/custom-resources]
  - use: services
    understand: [lecture/chapter-services]
    predict: [experiment/service-unreachable]
    practice: [lesson/pod-network, lesson/endpoints, lesson/namespaces, lesson/dns]
    fix: [lesson/wrong-selector, lesson/logs-and-debug]
    optional: [lecture/more-services, lesson/wrong-port, lesson/broken-dns, lesson/page-not-found]
  - use: updates
    understand: [lecture/chapter-updates]
    predict: [experiment/slow-start, experiment/deploy]
    practice: [lesson/rollout, lesson/rollback]
    fix: [lesson/failing-probe, lesson/bad-gateway]
    optional:
      [
        experiment/probes,
        experiment/readiness,
        experiment/rollout,
        experiment/same-tag,
        lesson/kubelet,
        lesson/canary,
      ]
  - use: config
    understand: [lecture/chapter-config]
    predict: [experiment/configmap]
    practice: [lesson/config-variables, lesson/secrets, lesson/helm, lesson/helm-repository]
    fix: [lesson/missing-configmap]
    optional:
      [
        lecture/more-config,
        experiment/private-image,
        lesson/config-files,
        lesson/kustomize,
        lesson/nothing-changed,
      ]
  - use: ingress
    understand: [lecture/chapter-ingress]
    predict: [experiment/service-types, experiment/ingress]
    practice: [lesson/node-port, lesson/ingress]
    fix: [lesson/wrong-class]
    optional: [lesson/gateway]
  - use: scheduling
    understand: [lecture/chapter-scheduling]
    predict: [experiment/scheduling, experiment/pending]
    practice: [lesson/scheduler, lesson/affinity, lesson/daemon-sets]
    fix: [lesson/taint]
    optional: [experiment/room, lesson/priority, lesson/unschedulable]
  - use: resources
    understand: [lecture/chapter-resources]
    predict: [experiment/limits, experiment/autoscaler]
    practice: [lesson/limits, lesson/autoscaling]
    fix: [lesson/out-of-memory]
    optional: [lesson/quota, lesson/rush-hour]
  - use: storage
    understand: [lecture/chapter-storage]
    predict: [experiment/volumes, experiment/access-modes]
    practice: [lesson/claims, lesson/static-volume, lesson/stateful-sets]
    fix: [lesson/cloud-disk]
    optional: [experiment/pending-claim, lesson/what-survives, lesson/objects]
  - use: security
    understand: [lecture/chapter-security]
    predict: [experiment/access, experiment/network-policy]
    practice: [lesson/service-account, lesson/policy-ingress, lesson/security-context]
    fix: [lesson/who-may]
    optional: [lesson/pod-security, lesson/policy-egress, lesson/endless-spinner]
  - use: proxy
    understand: [lecture/chapter-proxy]
    predict: [experiment/proxy-speed, experiment/proxy-retry]
    practice: [lesson/proxy, lesson/rule-cost]
    fix: [lesson/coin-toss]
    optional: [experiment/keep-alive, lesson/session-affinity, lesson/source-address]
  - use: control-plane
    understand: [lecture/chapter-control-plane]
    predict: [experiment/etcd-members]
    practice: [lesson/raft, lesson/leaders]
    fix: [lesson/lost-control-plane]
    optional: []
  - use: nodes
    understand: [lecture/chapter-nodes]
    predict: [experiment/dead-node, experiment/drain]
    practice: [lesson/drain, lesson/join, lesson/etcd-restore, lesson/upgrade]
    fix: [lesson/broken-kubelet]
    optional: [experiment/disk-follows, lesson/node, lesson/lost-node, lesson/broken-api-server]
