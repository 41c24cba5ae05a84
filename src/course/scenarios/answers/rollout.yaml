strategy:
  observed: 'false'
  right:
    percentages that round to the same:
      edit: web
      replace:
        'maxUnavailable: 50%': 'maxUnavailable: 10%'
        'maxSurge: 50%': 'maxSurge: 25%'
  wrong:
    the limits swapped: kubectl patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":1,"maxSurge":0}}}}'
    a surge that rounds up to 2:
      edit: web
      replace:
        'maxUnavailable: 50%': 'maxUnavailable: 0'
        'maxSurge: 50%': 'maxSurge: 30%'
    the defaults:
      edit: web
      replace:
        'maxUnavailable: 50%': 'maxUnavailable: 25%'
        'maxSurge: 50%': 'maxSurge: 25%'

update:
  right:
    edit the file:
      edit: web
      replace:
        nginx:1.27: nginx:1.28
  wrong:
    change the Pods themselves: kubectl set image pods -l app=web nginx=nginx:1.28
    delete and create it:
      - kubectl delete deployment web --wait=false
      - kubectl create deployment web --image=nginx:1.28 --replicas=4
