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
