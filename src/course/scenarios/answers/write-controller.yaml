reconcile:
  right:
    through a file:
      edit: greeter/reconcile.sh
      replace: { '| kubectl apply -f -': '> /tmp/made.json; kubectl apply -f /tmp/made.json' }
  wrong:
    only print it: bash greeter/reconcile.sh hello 2>&1 | cat
    create works only once:
      edit: greeter/reconcile.sh
      replace: { kubectl apply: kubectl create }
    by hand: kubectl create deployment hello --image=nginx:1.27

watch:
  right:
    the short name:
      edit: greeter/controller.sh
      replace: { changes deployments: changes deploy }
  wrong:
    only Greetings:
      edit: greeter/controller.sh
      replace: { changes deployments: '# changes deployments' }
    never started:
      - sed -i '12a changes deployments &' greeter/controller.sh
      - kubectl delete deployment hello

install:
  right:
    Apply first:
      - kubectl apply -f greeter/
      - cd greeter && kubectl create configmap greeter --from-file=controller.sh,reconcile.sh,deployment.jq
  wrong:
    no ConfigMap: kubectl apply -f greeter/
    one script:
      - kubectl create configmap greeter --from-file=greeter/controller.sh
      - kubectl apply -f greeter/

role:
  right:
    a second Role:
      - kubectl create role more --verb=get,list,watch,create,patch --resource=deployments
      - kubectl create rolebinding more --role=more --serviceaccount=default:greeter
  wrong:
    the core group: { edit: greeter/role.yaml, replace: { '[apps]': "['']" } }
    no create: { edit: greeter/role.yaml, replace: { 'create, ': '' } }
    no patch: { edit: greeter/role.yaml, replace: { 'create, patch': create } }
    administrator: kubectl create clusterrolebinding all --clusterrole=cluster-admin --serviceaccount=default:greeter

use:
  right:
    another text:
      edit: greeter/bye.yaml
      replace: { 'text: Goodbye': "text: '또 만나요: \"bye\"'\n  replicas: 3" }
  wrong:
    another name: { edit: greeter/bye.yaml, replace: { 'name: bye': 'name: welcome' } }
    a Deployment: kubectl create deployment bye --image=hashicorp/http-echo:1.0
