drop() { sed -i "/- --$1=/d" $M; }
flag() { drop $1; sed -i "s#^    image:#    - --$1=$2\n&#" $M; }
config() { printf "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n$1\n" > /etc/kubernetes/s.yaml; flag config /etc/kubernetes/s.yaml; mounted /etc/kubernetes/s.yaml; }
mounted() { sed -i "s#^    volumeMounts:#&\n    - {name: extra, mountPath: $1}#; s#^  volumes:#&\n  - {name: extra, hostPath: {path: $1}}#" $M; }
