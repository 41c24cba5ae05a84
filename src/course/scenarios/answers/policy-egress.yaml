limit:
  observed: 'false'
  right:
    only port 80:
      edit: egress
      replace:
        '- to:': |-
          - ports: [{port: 80}]
                to:
  wrong:
    delete the victim: kubectl delete pod billing --force
    allow nothing:
      edit: egress
      replace:
        'app: web': 'app: none'

dns:
  right:
    UDP to any address: kubectl patch networkpolicy egress --type=json -p '[{"op":"add","path":"/spec/egress/-","value":{"ports":[{"port":53,"protocol":"UDP"}]}}]'
  wrong:
    only TCP: kubectl patch networkpolicy egress --type=json -p '[{"op":"add","path":"/spec/egress/-","value":{"ports":[{"port":53}]}}]'
    delete the policy: kubectl delete networkpolicy egress --wait=false
    delete the policy and the victim:
      - kubectl delete networkpolicy egress --wait=false
      - kubectl delete pod billing --force
    write /etc/hosts: kubectl exec client -- sh -c 'echo ${{ web }} web >> /etc/hosts'
