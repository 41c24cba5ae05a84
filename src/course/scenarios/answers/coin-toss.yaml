repair:
  right:
    roll kube-proxy back: kubectl rollout undo daemonset kube-proxy -n kube-system
    take the node out of service:
      - kubectl cordon -l network-test
      - kubectl rollout restart deployment web -n bookshop
  wrong:
    restart kube-proxy: kubectl rollout restart daemonset kube-proxy -n kube-system
    move web and leave the node open:
      - kubectl cordon -l network-test
      - kubectl rollout restart deployment web -n bookshop
      - wait: 6s
      - kubectl uncordon -l network-test
