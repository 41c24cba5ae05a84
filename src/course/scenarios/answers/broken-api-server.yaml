manifest:
  right:
    write the line anew: ssh cp-1 "sed -i '3s/.*/metadata:/' /etc/kubernetes/manifests/kube-apiserver.yaml"
  wrong:
    restart the kubelet: ssh cp-1 systemctl restart kubelet

flag:
  right:
    the address of the machine: ssh cp-1 sed -i s/127.0.0.1:2479/10.0.0.11:2379/ /etc/kubernetes/manifests/kube-apiserver.yaml
  wrong:
    the port of etcd's peers: ssh cp-1 sed -i s/127.0.0.1:2479/127.0.0.1:2380/ /etc/kubernetes/manifests/kube-apiserver.yaml
    move etcd: ssh cp-1 sed -i s/127.0.0.1:2379/127.0.0.1:2479/ /etc/kubernetes/manifests/etcd.yaml

change:
  right:
    as a start and a size: ssh cp-1 "sed -i 's/^    - kube-apiserver$/&\n    - --service-node-port-range=20000+12767/' /etc/kubernetes/manifests/kube-apiserver.yaml"
  wrong:
    a copy in the folder: ssh cp-1 "sed -i.bak 's/^    - kube-apiserver$/&\n    - --service-node-port-range=20000-32767/' /etc/kubernetes/manifests/kube-apiserver.yaml"
    a misspelt flag: ssh cp-1 "sed -i 's/^    - kube-apiserver$/&\n    - --service-nodeport-range=20000-32767/' /etc/kubernetes/manifests/kube-apiserver.yaml"
