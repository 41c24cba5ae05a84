grow:
  right:
    by a patch:
      - kubectl patch deployment web -p '{"spec":{"replicas":5}}'
      - kubectl exec client -- curl -s web
  wrong:
    send only before:
      - kubectl exec client -- curl -s web
      - kubectl scale deployment web --replicas=5

choose:
  right:
    after another mode:
      - mode: ipvs
      - wait: 2s
      - mode: nftables
  wrong:
    the deprecated mode:
      mode: ipvs
