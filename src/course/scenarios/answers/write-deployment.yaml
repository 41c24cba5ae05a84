deployment:
  right:
    another container name: { edit: shop/web.yaml, replace: { '- name: web': '- name: shop' } }
  wrong:
    two replicas: { edit: shop/web.yaml, replace: { 'replicas: 3': 'replicas: 2' } }
    the name is lost: { edit: shop/web.yaml, replace: { PODINFO_UI_MESSAGE: TITLE } }
    only commands:
      - kubectl create deployment web --image=stefanprodan/podinfo:6.14.0 --replicas=3
      - kubectl set env deployment/web PODINFO_UI_MESSAGE=Books
old-pod:
  right:
    all Pods: kubectl delete pods --all --wait=false
  wrong:
    the Deployment: kubectl delete deployment web --wait=false
    it is still in a file:
      - kubectl run web --image=stefanprodan/podinfo:6.14.0 --dry-run=client -o yaml > shop/pod.yaml
      - kubectl delete pod web --wait=false
      - wait: 5s
