probe:
  right:
    a shorter period:
      edit: liveness
      replace:
        'periodSeconds: 5': 'periodSeconds: 2'
  wrong:
    no probe: kubectl run liveness-exec --image=nginx:1.27
    a probe that runs true:
      edit: liveness
      replace:
        "['cat', '/tmp/healthy']": "['true']"

restart:
  observed: 'true'
