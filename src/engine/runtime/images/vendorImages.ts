/**
 * Images of add-ons and of widely used products, in the format of `parseImageTable.ts`. The facts
 * are model-written. The volume of Bitnami's PostgreSQL follows published copies of its Dockerfile.
 */
export const VENDOR_IMAGES = `
registry.k8s.io/ingress-nginx/controller|118|alpine bash curl wait-shutdown|/usr/bin/dumb-init --|/nginx-ingress-controller|80 443 8443s 10254|v0..1 -latest|pull=1400 user=www-data:101
registry.k8s.io/ingress-nginx/kube-webhook-certgen|26|scratch|/kube-webhook-certgen|||any|user=65532
kubarium/gateway-controller|14|scratch|/gateway-controller||-|v1..1 -latest|user=65532
kubarium/gateway-proxy|9|scratch|/gateway-proxy||-|v1..1 -latest|user=65532
registry.k8s.io/gateway-api/echo-basic,gcr.io/k8s-staging-gateway-api/echo-basic|7|scratch|/echo-basic||3000 3001|any|user=nonroot:65532
registry.k8s.io/metrics-server/metrics-server|22|scratch|/metrics-server||443s|v0..0 -latest|user=65534
quay.io/jetstack/cert-manager-controller|22|scratch|/app/cmd/controller/controller||9402 9403|v0..1 -latest|user=1000 as=cert-manager
quay.io/jetstack/cert-manager-cainjector|16|scratch|/app/cmd/cainjector/cainjector||9402|v0..1 -latest|user=1000 as=cainjector
quay.io/jetstack/cert-manager-webhook|19|scratch|/app/cmd/webhook/webhook||10250s 6080 9402|v0..1 -latest|user=1000 as=cert-manager-webhook
registry.k8s.io/etcd|23|scratch etcdctl||/usr/local/bin/etcd|2379 2380|2..3 v3..3 -latest
registry.k8s.io/kube-apiserver|28|scratch||kube-apiserver|6443s|v1..1 -latest
registry.k8s.io/kube-controller-manager|23|scratch||kube-controller-manager|10257s|v1..1 -latest
registry.k8s.io/kube-scheduler|17|scratch||kube-scheduler|10259s|v1..1 -latest
registry.k8s.io/kubectl,rancher/kubectl|19|scratch|kubectl|||v1..1 -latest
registry.k8s.io/kube-state-metrics/kube-state-metrics|15|scratch|/kube-state-metrics||8080 8081|v1..2 -latest|user=nobody:65534
registry.k8s.io/autoscaling/cluster-autoscaler|60|scratch||/cluster-autoscaler|8085|v1..1 -latest
registry.k8s.io/autoscaling/vpa-recommender|25|scratch|/recommender||8942|0..1 -latest
registry.k8s.io/autoscaling/vpa-updater|25|scratch|/updater||8943|0..1 -latest
registry.k8s.io/descheduler/descheduler|30|scratch||/bin/descheduler|10258s|v0..0 -latest|user=1000
registry.k8s.io/external-dns/external-dns|45|scratch|/ko-app/external-dns||7979|v0..0 -latest
registry.k8s.io/git-sync/git-sync|60|debian|/git-sync||*|v3..4 -latest|user=65533
registry.k8s.io/node-problem-detector/node-problem-detector|60|debian|/node-problem-detector||20256|v0..1 -latest
registry.k8s.io/prometheus-adapter/prometheus-adapter|30|scratch|/adapter||*|v0..0 -latest|user=65534
registry.k8s.io/sig-storage/csi-provisioner|32|scratch|/csi-provisioner||*|v1..6 -latest
registry.k8s.io/sig-storage/csi-attacher|30|scratch|/csi-attacher||*|v1..4 -latest
registry.k8s.io/sig-storage/csi-resizer|30|scratch|/csi-resizer||*|v0..2 -latest
registry.k8s.io/sig-storage/csi-snapshotter|30|scratch|/csi-snapshotter||*|v1..8 -latest
registry.k8s.io/sig-storage/csi-node-driver-registrar|14|scratch|/csi-node-driver-registrar||*|v1..2 -latest
registry.k8s.io/sig-storage/livenessprobe|14|scratch|/livenessprobe||*|v1..2 -latest
registry.k8s.io/sig-storage/nfs-subdir-external-provisioner|18|scratch|/nfs-subdir-external-provisioner||-|v4..4 -latest
gcr.io/k8s-minikube/storage-provisioner|9|scratch||/storage-provisioner|-|v1..5
gcr.io/cadvisor/cadvisor|30|alpine|/usr/bin/cadvisor -logtostderr||8080|v0..0
gcr.io/kaniko-project/executor|40|scratch|/kaniko/executor|||any
gcr.io/cloud-sql-connectors/cloud-sql-proxy|15|scratch|/cloud-sql-proxy||*|2..2|user=65532
kubernetesui/dashboard|76|scratch|/dashboard||8443s 9090|v2..2
kubernetesui/metrics-scraper|20|scratch|/metrics-sidecar||8000|v1..1
ghcr.io/headlamp-k8s/headlamp|95|alpine|/headlamp/headlamp-server||4466|v0..1|user=headlamp:100
rancher/local-path-provisioner|20|alpine||local-path-provisioner|*|any
quay.io/metallb/controller|29|scratch|/controller||*|v0..0
quay.io/metallb/speaker|52|scratch|/speaker||*|v0..0
quay.io/coreos/etcd|22|scratch etcdctl||/usr/local/bin/etcd|2379 2380|v2..3
quay.io/prometheus/node-exporter,prom/node-exporter|12|busybox|/bin/node_exporter||9100|v0..1|pull=900 user=nobody:65534
quay.io/prometheus/prometheus,prom/prometheus|120|busybox promtool|/bin/prometheus|--config.file=/etc/prometheus/prometheus.yml|9090|v1..3|user=nobody:65534
quay.io/prometheus/alertmanager,prom/alertmanager|33|busybox|/bin/alertmanager||9093|v0..0|user=nobody:65534
quay.io/prometheus/pushgateway,prom/pushgateway|12|busybox|/bin/pushgateway||9091|v0..1|user=65534
quay.io/prometheus/blackbox-exporter,prom/blackbox-exporter|13|busybox|/bin/blackbox_exporter||9115|v0..0
quay.io/prometheus/mysqld-exporter,prom/mysqld-exporter|10|busybox|/bin/mysqld_exporter||9104|v0..0|user=nobody:65534
quay.io/prometheus/busybox|1.5|busybox||sh||any
quay.io/prometheuscommunity/postgres-exporter|11|busybox|/bin/postgres_exporter||9187|v0..0|user=nobody:65534
quay.io/prometheus-operator/prometheus-operator|19|busybox|/bin/operator||8080|v0..0|user=65534
quay.io/brancz/kube-rbac-proxy|30|scratch|/usr/local/bin/kube-rbac-proxy||*|v0..0|user=65532
quay.io/brancz/prometheus-example-app|8|scratch|/bin/prometheus-example-app||8080|v0..0
quay.io/thanos/thanos|45|busybox|/bin/thanos||10901t 10902|v0..0|user=1001
quay.io/keycloak/keycloak,keycloak/keycloak|250|rhel|/opt/keycloak/bin/kc.sh||8080 9000|any|user=1000 calls=hosts
quay.io/oauth2-proxy/oauth2-proxy|16|scratch|/bin/oauth2-proxy||4180|v5..7|user=65532
quay.io/minio/minio,minio/minio|60|rhel mc|/usr/bin/docker-entrypoint.sh|minio|9000 9001|any
quay.io/centos/centos|60|rhel||/bin/bash||any
quay.io/fedora/fedora|58|rhel||/bin/bash||any
oliver006/redis_exporter|4|scratch|/redis_exporter||9121|any|user=59000
nginx/nginx-prometheus-exporter|5|scratch|/usr/bin/nginx-prometheus-exporter||9113|0..1|user=1001
grafana/grafana,grafana/grafana-oss,grafana/grafana-enterprise|200|alpine bash curl|/run.sh||3000|2..13|user=472
grafana/loki|38|scratch|/usr/bin/loki||3100 9095t|any|user=10001
grafana/promtail|75|ubuntu|/usr/bin/promtail||*|any
grafana/tempo|50|scratch|/tempo||3200 4317t|any|user=10001
grafana/alloy|130|ubuntu|/bin/alloy|run|12345|v1..1
grafana/k6|32|alpine|k6|||any|user=12345
jaegertracing/all-in-one|38|alpine|/go/bin/all-in-one-linux||16686 4317t 4318 14268 14269|1..1|user=10001
openzipkin/zipkin|125|alpine|start-zipkin||9411|1..3|user=zipkin:1000
otel/opentelemetry-collector|35|scratch|/otelcol||4317t 4318 13133|0..1|user=10001
otel/opentelemetry-collector-contrib|80|scratch|/otelcol-contrib||4317t 4318 13133|0..1|user=10001
fluent/fluent-bit,cr.fluentbit.io/fluent/fluent-bit|45|scratch|/fluent-bit/bin/fluent-bit||2020|0..5
fluent/fluentd-kubernetes-daemonset|150|debian|/fluentd/entrypoint.sh||*|any
docker.elastic.co/beats/filebeat|160|rhel|/usr/local/bin/docker-entrypoint|filebeat|-|5..9 -latest|user=1000
opensearchproject/opensearch|950|rhel|./opensearch-docker-entrypoint.sh|opensearch|9200 9300t|1..3|user=1000
jenkins/jenkins|280|buildpack java|/usr/local/bin/jenkins.sh||8080 50000t|any|user=jenkins:1000
gitea/gitea|70|alpine bash curl|/usr/bin/entrypoint|/usr/bin/s6-svscan /etc/s6|3000 22t|1..1|calls=hosts
gitlab/gitlab-ce|1700|ubuntu curl||/assets/init-container|80 22t|any
gitlab/gitlab-runner|110|ubuntu curl|/entrypoint||*|any
sonatype/nexus3|450|rhel||/opt/sonatype/nexus/bin/nexus run|8081|3..3|user=nexus:200
portainer/portainer-ce|60|scratch|/portainer||9000 9443s|any
hashicorp/vault|170|alpine|~|vault server -dev|8200|1..2
hashicorp/consul|70|alpine curl|~|consul agent -dev -client 0.0.0.0|8300t 8500 8600t|1..2
hashicorp/terraform|40|alpine|/bin/terraform|||any
envoyproxy/envoy|62|ubuntu|/docker-entrypoint.sh|envoy -c /etc/envoy/envoy.yaml|*|any
openresty/openresty|42|debian||/usr/bin/openresty|80|any
apache/kafka|230|alpine bash||/etc/kafka/docker/run|9092t|3..4|user=appuser:1000
confluentinc/cp-kafka|480|rhel||/etc/confluent/docker/run|9092t|3..8|user=appuser:1000
confluentinc/cp-zookeeper|480|rhel||/etc/confluent/docker/run|2181t|3..7|user=appuser:1000 needs=ZOOKEEPER_CLIENT_PORT
valkey/valkey|43|debian redis-cli|~|valkey-server|6379t|7..9|as=redis-server dir=/data
redis/redis-stack-server|180|ubuntu redis-cli||/entrypoint.sh|6379t|6..7|as=redis-server
postgis/postgis|210|debian psql pg_isready|~|postgres|5432t|any|needs=POSTGRES_PASSWORD,POSTGRES_HOST_AUTH_METHOD
pgvector/pgvector|160|debian psql pg_isready|~|postgres|5432t|any|needs=POSTGRES_PASSWORD,POSTGRES_HOST_AUTH_METHOD
dpage/pgadmin4|175|alpine|/entrypoint.sh||80|any|user=5050 needs=PGADMIN_DEFAULT_EMAIL
mcr.microsoft.com/mssql/server|600|ubuntu||/opt/mssql/bin/sqlservr|1433t|any|user=mssql:10001 needs=ACCEPT_EULA
mcr.microsoft.com/dotnet/aspnet|90|debian dotnet||bash||2..11
mcr.microsoft.com/dotnet/sdk|310|buildpack dotnet||bash||2..11
registry.access.redhat.com/ubi8/ubi,registry.access.redhat.com/ubi9/ubi,redhat/ubi8,redhat/ubi9|80|rhel||/bin/bash||8..9
registry.access.redhat.com/ubi8/ubi-minimal,registry.access.redhat.com/ubi9/ubi-minimal|39|rhel||/bin/bash||8..9
amazon/aws-cli|130|rhel|/usr/local/bin/aws|||2..2
localstack/localstack|470|debian curl|~||4566|any
nixery.dev/shell|60|nettools jq||bash||any
mailhog/mailhog|145|alpine|MailHog||8025 1025t|any|user=mailhog:1000
ollama/ollama|1900|ubuntu|/bin/ollama|serve|11434|any
qdrant/qdrant|70|debian||./entrypoint.sh|6333 6334t|any
n8nio/n8n|220|alpine|/docker-entrypoint.sh||5678|any|user=node:1000 calls=hosts
louislam/uptime-kuma|150|debian curl||node server/server.js|3001|any|as=server
ghcr.io/dexidp/dex|42|alpine|/usr/local/bin/docker-entrypoint|dex serve|5556 5558|v2..2|user=1001
ghcr.io/fluxcd/source-controller|32|alpine|source-controller||8080 9090 9440|v0..1|user=65534
ghcr.io/kedacore/keda|50|scratch|/keda||8080 8081|2..2|user=65532
ghcr.io/external-secrets/external-secrets|70|scratch|/bin/external-secrets||*|any|user=65534
ghcr.io/stakater/reloader|16|scratch|/manager||9090|any|user=65532
alpine/kubectl,lachlanevenson/k8s-kubectl|25|alpine curl|kubectl|help||any
bitnami/kubectl,bitnamilegacy/kubectl|110|debian curl jq|kubectl|--help||any|user=1001
bitnami/nginx,bitnamilegacy/nginx|66|debian|entrypoint.sh|/opt/bitnami/scripts/nginx/run.sh|8080|any|user=1001
bitnami/apache,bitnamilegacy/apache|70|debian|entrypoint.sh|/opt/bitnami/scripts/apache/run.sh|8080|any|user=1001
bitnami/redis,bitnamilegacy/redis|55|debian redis-cli redis-server|entrypoint.sh|/opt/bitnami/scripts/redis/run.sh|6379t|any|user=1001 as=redis-server needs=REDIS_PASSWORD,ALLOW_EMPTY_PASSWORD
bitnami/postgresql,bitnamilegacy/postgresql|125|debian psql pg_isready|entrypoint.sh|/opt/bitnami/scripts/postgresql/run.sh|5432t|any|user=1001 needs=POSTGRESQL_PASSWORD,POSTGRES_PASSWORD,ALLOW_EMPTY_PASSWORD volumes=/bitnami/postgresql
bitnami/mysql,bitnamilegacy/mysql|200|debian mysql mysqladmin|entrypoint.sh|/opt/bitnami/scripts/mysql/run.sh|3306t|any|user=1001 needs=MYSQL_ROOT_PASSWORD,ALLOW_EMPTY_PASSWORD
bitnami/mongodb,bitnamilegacy/mongodb|280|debian mongosh|entrypoint.sh|/opt/bitnami/scripts/mongodb/run.sh|27017t|any|user=1001
bitnami/kafka,bitnamilegacy/kafka|420|debian|entrypoint.sh|/opt/bitnami/scripts/kafka/run.sh|9092t|any|user=1001
`;
