- picture: { view: cluster, select: Node/worker-1, focus: [Deployment/default/zeta] }
  shows: worker-1
- picture: { view: objects }
  shows: zeta
- picture: { view: profiles }
  shows: default
- picture: { view: cluster, focus: [Pod/default/picky] }
  shows: picky
  showsInBrowser: nodeSelector
  cluster: small
  do:
    - run: >-
        kubectl run picky --image=nginx:1.27 --overrides='{"spec":{"nodeSelector":{"disk":"nvme"}}}'
    - wait: 5s
- picture: { view: cluster }
  shows: time out
  cluster: lesson
  do:
    - run: kubectl create deployment web --image=nginx:1.27 --replicas=3
    - run: kubectl expose deployment web --port=80 --type=LoadBalancer
    - wait: 10s
    - load: 203.0.113.10
    - wait: 3s
    - fault: { kind: stop, target: worker-3, how: power }
    - wait: 14s
