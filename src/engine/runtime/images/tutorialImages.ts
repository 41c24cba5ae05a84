/**
 * Images of Kubernetes' documentation and of well-known courses, in the format of
 * `parseImageTable.ts`. The facts are model-written.
 */
export const TUTORIAL_IMAGES = `
registry.k8s.io/e2e-test-images/agnhost|53|nettools agnhost-2|/agnhost|pause||2..2 -latest|pull=1000
registry.k8s.io/e2e-test-images/busybox|2.2|busybox||sh||1..1 -latest
registry.k8s.io/e2e-test-images/nonewprivs|4|alpine||nnp||1..1 -latest
registry.k8s.io/e2e-test-images/nonroot|30|debian||bash||1..1 -latest|user=1234
registry.k8s.io/e2e-test-images/nginx|7|alpine||nginx -g 'daemon off;'|80|1..1 -latest
registry.k8s.io/e2e-test-images/httpd|41|alpine httpd||httpd-foreground|80|2..2 -latest
registry.k8s.io/e2e-test-images/jessie-dnsutils|112|debian nslookup dig ping||bash||1..1 -latest
registry.k8s.io/e2e-test-images/glibc-dns-testing|62|debian nslookup dig||bash||2..2 -latest
registry.k8s.io/e2e-test-images/nautilus|53|nettools|/agnhost|test-webserver||1..1 -latest
registry.k8s.io/e2e-test-images/kitten|53|nettools|/agnhost|test-webserver||1..1 -latest
registry.k8s.io/e2e-test-images/echoserver|11|alpine||/usr/local/bin/run.sh|8080|2..2 -latest|as=echoserver
registry.k8s.io/e2e-test-images/resource-consumer|40|debian|/consumer||8080|1..1 -latest
gcr.io/kubernetes-e2e-test-images/dnsutils|4|nettools||/bin/sh||1..1 -latest
gcr.io/kubernetes-e2e-test-images/echoserver|9|alpine||/usr/local/bin/run.sh|8080|2..2 -latest|as=echoserver
registry.k8s.io/busybox|1.1|busybox old-nslookup||/bin/sh||latest 1.24 1.27 1.27.2
registry.k8s.io/nginx-slim|41|ubuntu curl||nginx -g 'daemon off;'|80|0.1..0.27|pull=1000
registry.k8s.io/echoserver|46|ubuntu curl||/usr/local/bin/run.sh|8080|1.0..1.10 -latest|as=echoserver
registry.k8s.io/liveness|1.8|scratch||/server|8080|latest e2e|as=liveness
registry.k8s.io/goproxy|1.7|scratch|/goproxy||8080|0.1
registry.k8s.io/hpa-example|164|php||apache2-foreground|80|latest|as=hpa-example
registry.k8s.io/serve_hostname|1.9|busybox|/serve_hostname||9376|any|as=serve-hostname
registry.k8s.io/test-webserver|1.6|scratch|/test-webserver||80|latest e2e
registry.k8s.io/guestbook|4|busybox||./guestbook|3000|v3
registry.k8s.io/redis|162|ubuntu redis-cli||redis-server|6379t|e2e v1
registry.k8s.io/redis-slave|42|debian redis-cli||redis-server --slaveof redis-master 6379|6379t|v2
registry.k8s.io/fluentd-gcp|140|debian||/usr/sbin/google-fluentd|-|1..2
registry.k8s.io/fluentd-elasticsearch|110|debian||td-agent|-|1..1 v2..2
registry.k8s.io/kubernetes-zookeeper|120|ubuntu zookeeper-ready zkCli.sh||start-zookeeper|2181t 2888t 3888t|1.0-3.4.10
registry.k8s.io/defaultbackend,registry.k8s.io/defaultbackend-amd64|1.8|scratch|/server||8080|1.0..1.5|as=defaultbackend user=65534
registry.k8s.io/volume-nfs|90|rhel|/usr/local/bin/run_nfs.sh|/exports|111t 2049t 20048t|0..0
registry.k8s.io/ubuntu-slim|19|debian||/bin/bash||0..0
gcr.io/google-samples/kubernetes-bootcamp|84|buildpack||node server.js|8080|v1|as=bootcamp
jocatalin/kubernetes-bootcamp,gcr.io/k8s-minikube/kubernetes-bootcamp|84|buildpack||node server.js|8080|v1 v2|as=bootcamp
gcr.io/google-samples/hello-app|13|alpine||/hello-app|8080|1.0 2.0|as=hello-app
gcr.io/google-samples/node-hello|250|buildpack||node server.js|8080|1.0|as=node-hello
gcr.io/google-samples/hello-go-gke|4|alpine|/usr/bin/hello||80|1.0|as=hello-go
gcr.io/google-samples/hello-frontend|72|debian||nginx -g 'daemon off;'|80|1.0|as=hello-frontend
gcr.io/google-samples/gb-frontend|370|php|docker-php-entrypoint|apache2-foreground|80|v3 v4 v5 v6|as=gb-frontend
gcr.io/google-samples/gb-redisslave|42|debian redis-cli||redis-server --slaveof redis-master 6379|6379t|v1 v2 v3
gcr.io/google-samples/gb-redis-follower|38|debian redis-cli|~|redis-server --replicaof redis-leader 6379|6379t|v1 v2
gcr.io/google-samples/cassandra|130|debian nodetool ready-probe.sh||/run.sh|7000t 7199t 9042t|v8..14
gcr.io/google-samples/xtrabackup|100|debian xtrabackup xbstream ncat mysql||bash||1.0
gcr.io/google-samples/whereami|95|debian||python app.py|8080|v1..1|as=server
gcr.io/kuar-demo/kuard-amd64,gcr.io/kuar-demo/kuard-arm64|12|alpine||/kuard|8080|any|user=nobody:65534
gcr.io/distroless/static,gcr.io/distroless/static-debian12|0.8|scratch||||any
gcr.io/distroless/base,gcr.io/distroless/base-debian12|8|scratch||||any
gcr.io/distroless/nodejs18-debian11,gcr.io/distroless/nodejs20-debian11,gcr.io/distroless/nodejs20-debian12,gcr.io/distroless/nodejs22-debian12|48|scratch|/nodejs/bin/node|||any
bmuschko/nodejs-hello-world|340|buildpack||node index.js|3000|any|as=server
quay.io/fluentd_elasticsearch/fluentd|55|debian||/run.sh|-|v2..5
kicbase/echo-server|2.1|scratch|/bin/echo-server||8080|1.0 latest|as=echo-server
jmalloc/echo-server|5|scratch|/bin/echo-server||8080|any|as=echo-server
ealen/echo-server|45|alpine|node webserver||80|0..0|as=server
mendhak/http-https-echo|55|alpine|~|node ./index.js|8080 8443s|any|as=server user=1000
hashicorp/http-echo|4.6|scratch|/http-echo||5678|0..1|user=65532
traefik/whoami,containous/whoami|2.9|scratch|/whoami||80|v1..1|pull=500 as=whoami
kennethreitz/httpbin,kong/httpbin|190|ubuntu||gunicorn -b 0.0.0.0:80 httpbin:app|80|any|as=httpbin
mccutchen/go-httpbin,ghcr.io/mccutchen/go-httpbin|12|scratch||/bin/go-httpbin|8080|any|as=httpbin
stefanprodan/podinfo,ghcr.io/stefanprodan/podinfo|32|alpine curl podcli||./podinfo|9898|0..6|as=podinfo user=app:100
paulbouwer/hello-kubernetes|45|alpine|~|npm start|8080|1.0..1.10|as=hello-kubernetes user=node:1000
bprashanth/nginxhttps,ymqytw/nginxhttps|54|debian||nginx -g 'daemon off;'|80|any
nginxdemos/hello|20|alpine curl|/docker-entrypoint.sh|nginx -g 'daemon off;'|80|any|as=nginx-hello
nginxdemos/nginx-hello|20|alpine curl|/docker-entrypoint.sh|nginx -g 'daemon off;'|8080|any|as=nginx-hello user=101
nginxinc/nginx-unprivileged,ghcr.io/nginx/nginx-unprivileged|72|debian curl|/docker-entrypoint.sh|nginx -g 'daemon off;'|8080|1.14..1.31|user=101
rancher/hello-world|8|alpine||hello-world|80|any
docker/getting-started|19|alpine curl|/docker-entrypoint.sh|nginx -g 'daemon off;'|80|any|as=server
argoproj/rollouts-demo|7|scratch|/rollouts-demo||8080|any
luksa/kubia|260|buildpack|node app.js||8080|latest v1 v2 v3 v4|as=kubia
luksa/kubia-unhealthy|260|buildpack|node app.js||8080|latest|as=kubia-unhealthy
luksa/kiada|350|buildpack|node app.js||8080|0..0|as=server
luksa/batch-job|0.7|busybox|sh -c 'echo "$(date) Batch job starting"; sleep 120; echo "$(date) Finished succesfully"'|||latest
kodekloud/webapp-color|32|alpine|python ./app.py||8080|any|as=webapp-color
kodekloud/simple-webapp|32|alpine|python app.py||8080|any|as=webapp-color
kodekloud/event-simulator|29|alpine|python event-simulator.py||-|latest|as=server
dockersamples/examplevotingapp_vote,kodekloud/examplevotingapp_vote|55|debian curl||gunicorn app:app -b 0.0.0.0:80|80|any
dockersamples/examplevotingapp_result,kodekloud/examplevotingapp_result|80|debian curl||node server.js|80|any|as=server
dockersamples/examplevotingapp_worker,kodekloud/examplevotingapp_worker|80|debian|dotnet Worker.dll||-|any
nigelpoulton/k8sbook|60|alpine|node ./app.js||8080|any|as=server
bretfisher/httpenv,jpetazzo/httpenv|7|alpine||/httpenv|8888|latest|as=httpenv
jpetazzo/color|7|alpine||webcolor|80|latest
sysnet4admin/echo-hname,sysnet4admin/chk-hn|53|debian curl||nginx -g 'daemon off;'|80|any|as=hostname-line
sysnet4admin/echo-ip,sysnet4admin/chk-ip|53|debian curl||nginx -g 'daemon off;'|80|any|as=server
sysnet4admin/net-tools|20|nettools||sleep infinity||any
ghcr.io/subicura/echo|45|alpine|~|node app.js|3000|v1 v2 latest|as=server
mcr.microsoft.com/azuredocs/aks-helloworld|290|buildpack||/usr/bin/supervisord|80|v1
mcr.microsoft.com/dotnet/samples|50|alpine|./aspnetapp||8080|any
public.ecr.aws/l6m2t8p7/docker-2048|4|alpine||nginx -g 'daemon off;'|80|latest|as=server
istio/examples-bookinfo-productpage-v1|70|debian||gunicorn productpage:app|9080|1..1|user=1000
istio/examples-bookinfo-details-v1|70|debian||ruby details.rb 9080|9080|1..1|as=server user=1000
istio/examples-bookinfo-ratings-v1|75|debian||node ratings.js 9080|9080|1..1|as=server user=1000
istio/examples-bookinfo-reviews-v1,istio/examples-bookinfo-reviews-v2,istio/examples-bookinfo-reviews-v3|400|ubuntu||/opt/ol/wlp/bin/server run|9080|1..1|user=1001
polinux/stress|4|alpine bash stress||/bin/sh||latest 1.0.4
progrium/stress|95|ubuntu|/usr/bin/stress --verbose|||latest
vish/stress|1.6|scratch|/stress -logtostderr|||latest
mstormo/suse|130|rhel||||any
curlimages/curl,quay.io/curl/curl|9.8|alpine curl|/entrypoint.sh|curl||7..8|pull=700 user=curl_user:100
alpine/curl,appropriate/curl|6|alpine curl|/entrypoint.sh|curl||any
radial/busyboxplus|1.8|busybox curl old-nslookup||/bin/sh||latest curl git base
yauritux/busybox-curl|5|busybox curl||sh||any
nicolaka/netshoot,ghcr.io/nicolaka/netshoot|182|nettools fortio jq||bash||v0..0|pull=1600 dir=/root
praqma/network-multitool,wbitt/network-multitool|16|nettools jq|/docker/entrypoint.sh|/usr/sbin/nginx -g 'daemon off;'|80|any|as=multitool
tutum/dnsutils|70|ubuntu nslookup dig ping||/bin/bash||latest
infoblox/dnstools|8|nettools|/bin/sh|||latest
fortio/fortio|7|scratch fortio|/usr/bin/fortio|server|8080 8079t|any
williamyeh/hey|3|scratch|/hey|||latest
alpine/git|35|alpine|git|--help||any
alpine/k8s|330|alpine bash curl jq kubectl helm||/bin/sh||1..1
docker/whalesay|100|ubuntu cowsay||/bin/bash||latest
`;
