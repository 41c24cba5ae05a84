join:
  right:
    a token of one's own:
      - ssh cp-1 kubeadm token create abcdef.0123456789abcdef
      - ssh node-a sudo kubeadm join 10.0.0.10:6443 --token abcdef.0123456789abcdef --discovery-token-unsafe-skip-ca-verification
  wrong:
    create the Node: echo '{"apiVersion":"v1","kind":"Node","metadata":{"name":"node-a"}}' | kubectl create -f -
    only start the kubelet: ssh node-a systemctl restart kubelet

leave:
  right:
    the new node last:
      - kubectl drain worker-1 --ignore-daemonsets
      - kubectl delete node worker-1
      - ssh worker-1 kubeadm reset -f
      - ssh node-b $(ssh cp-1 kubeadm token create --print-join-command)
  wrong:
    no drain:
      - ssh node-b $(ssh cp-1 kubeadm token create --print-join-command)
      - ssh worker-1 kubeadm reset -f
      - kubectl delete node worker-1
    no reset:
      - ssh node-b $(ssh cp-1 kubeadm token create --print-join-command)
      - kubectl drain worker-1 --ignore-daemonsets
      - kubectl delete node worker-1
