service:
  right:
    from a shell: echo "curl web" | kubectl exec -i client -- sh
  wrong:
    only look at the Service: kubectl get service web

ipvs:
  right:
    with wget:
      - mode: ipvs
      - wait: 2s
      - kubectl exec client -- wget -qO- web
  wrong:
    send before the switch:
      - kubectl exec client -- curl -s web
      - mode: ipvs

nftables:
  right:
    with wget:
      - mode: nftables
      - wait: 2s
      - kubectl exec client -- wget -qO- web
  wrong:
    another mode:
      - mode: iptables
      - wait: 2s
      - kubectl exec client -- curl -s web

userspace:
  right:
    with wget:
      - mode: userspace
      - wait: 2s
      - kubectl exec client -- wget -qO- web
  wrong:
    send nothing:
      mode: userspace
