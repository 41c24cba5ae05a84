- picture: { view: application, select: Deployment/default/zeta }
  shows: zeta
- picture: { view: application, select: CronJob/default/report }
  shows: 0 3 * * *
- picture: { view: application, stop: 99 }
  shows: zeta
  do: [run: kubectl exec client -- wget -qO- zeta]
- picture: { view: service, select: Service/default/zeta }
  shows: zeta
- picture: { view: application, select: Deployment/default/alpha }
  shows: ResourceQuota
  do:
    - run: kubectl create quota team --hard=pods=5
    - wait: 2s
    - run: kubectl scale deployment alpha --replicas=5
    - wait: 5s
- picture: { view: application }
  shows: alpha
  do:
    - run: >-
        for name in cart mail pay search stock users; do
        kubectl create deployment $name --image=nginx:1.27 --replicas=3;
        kubectl expose deployment $name --port=80; done
    - wait: 15s
