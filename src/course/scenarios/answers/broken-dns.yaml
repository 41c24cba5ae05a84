fix:
  right:
    one replica: kubectl scale deployment coredns -n kube-system --replicas=1
  wrong:
    restart CoreDNS: kubectl rollout restart deployment coredns -n kube-system
    write /etc/hosts: kubectl exec client -- sh -c 'echo ${{ ip }} web web.default.svc.cluster.local >> /etc/hosts'
