control-plane:
  observed: v1.35.7
  right:
    as in the official guide:
      - ssh cp-1 "sudo apt-mark unhold kubeadm && sudo apt-get update && sudo apt-get install -y kubeadm='1.36.3-*' && sudo apt-mark hold kubeadm"
      - ssh cp-1 'echo y | sudo kubeadm upgrade apply v1.36.3'
  wrong:
    edit the images:
      - ssh cp-1 "apt-get update && apt-get install -y --allow-change-held-packages kubeadm='1.36.3-*'"
      - ssh cp-1 'sed -i s/v1.35.7/v1.36.3/ /etc/kubernetes/manifests/kube-*.yaml'

kubelet:
  right:
    install before the drain:
      - ssh cp-1 "apt-mark unhold kubelet && apt-get install -y kubelet='1.36.3-*'"
      - kubectl drain cp-1 --ignore-daemonsets
      - ssh cp-1 "systemctl daemon-reload; systemctl stop kubelet; systemctl start kubelet"
      - kubectl uncordon cp-1
  wrong:
    drain too late:
      - ssh cp-1 "apt-mark unhold kubelet && apt-get install -y kubelet='1.36.3-*' && systemctl restart kubelet"
      - kubectl drain cp-1 --ignore-daemonsets
      - kubectl uncordon cp-1
    no uncordon:
      - kubectl drain cp-1 --ignore-daemonsets
      - ssh cp-1 "apt-mark unhold kubelet && apt-get install -y kubelet='1.36.3-*' && systemctl restart kubelet"

worker:
  right:
    drain first:
      - kubectl drain worker-1 --ignore-daemonsets
      - ssh worker-1 "apt-mark unhold kubeadm kubelet && apt-get update && apt-get install -y kubeadm='1.36.3-*' kubelet='1.36.3-*' && kubeadm upgrade node && systemctl restart kubelet"
      - kubectl uncordon worker-1
  wrong:
    no drain: ssh worker-1 "apt-mark unhold kubeadm kubelet && apt-get update && apt-get install -y kubeadm='1.36.3-*' kubelet='1.36.3-*' && kubeadm upgrade node && systemctl restart kubelet"
    no kubeadm:
      - kubectl drain worker-1 --ignore-daemonsets
      - ssh worker-1 "apt-mark unhold kubelet && apt-get update && apt-get install -y kubelet='1.36.3-*' && systemctl restart kubelet"
      - kubectl uncordon worker-1
