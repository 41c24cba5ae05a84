overlay:
  right:
    a patch:
      - |-
        cat >> lesson/prod/kustomization.yaml <<'END'
        patches:
          - patch: '{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 3, template: {spec: {containers: [{name: nginx, image: "nginx:1.28"}]}}}}'
        END
      - kubectl apply -k lesson/prod
  wrong:
    edit the Deployment:
      - kubectl apply -k lesson/prod
      - kubectl scale -n prod deployment web --replicas=3
      - kubectl set image -n prod deployment web nginx=nginx:1.28
    edit the base:
      - "sed -i 's/1.27/1.28/; s/replicas: 1/replicas: 3/' lesson/base/web.yaml"
      - kubectl apply -k lesson/prod

generator:
  right:
    replace its content:
      - "echo 'configMapGenerator: [{name: settings, behavior: replace, literals: [MODE=live]}]' >> lesson/prod/kustomization.yaml"
      - kubectl apply -k lesson/prod
  wrong:
    edit the Deployment: kubectl set env -n prod deployment/web MODE=live
    edit the base:
      - sed -i s/test/live/ lesson/base/kustomization.yaml
      - kubectl apply -k lesson/prod
