budget:
  right:
    by the unavailable ones: kubectl create pdb web --selector app=web --max-unavailable 1
    a share that rounds up to 2: kubectl create pdb web --selector app=web --min-available 50%
  wrong:
    two may be unavailable: kubectl create pdb web --selector=app=web --max-unavailable=2
    a share that rounds up to 3: kubectl create pdb web --selector app=web --min-available 67%
    another selector: kubectl create pdb web --selector run=web --min-available 2

drain:
  right:
    cordon, then a rollout:
      - kubectl cordon worker-1
      - kubectl rollout restart deployment web
  wrong:
    only cordon: kubectl cordon worker-1
    cordon and delete the Pods:
      - kubectl cordon worker-1
      - kubectl delete pods -l app=web --wait=false
    delete the budget:
      - kubectl delete pdb web --wait=false
      - kubectl drain worker-1 --ignore-daemonsets

uncordon:
  observed: '0'
  right:
    by a patch: kubectl patch node worker-1 -p '{"spec":{"unschedulable":false}}'
  wrong:
    another node: kubectl uncordon worker-2
