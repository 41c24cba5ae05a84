create:
  right:
    by commands:
      - kubectl create namespace team-a
      - wait: 1s
      - kubectl run web -n team-a --image=nginx:1.27
  wrong:
    only the namespace: kubectl create namespace team-a
    move the Pod:
      - kubectl delete pod web --force
      - apply: namespace

delete:
  right:
    the Pod first:
      - kubectl delete pod web -n team-a --wait=false
      - kubectl delete ns team-a --wait=false
  wrong:
    only its Pod: kubectl delete pod web -n team-a --wait=false
