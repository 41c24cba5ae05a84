- picture: { scene: probe }
  shows: probed
  do:
    - run: >-
        kubectl run probed --image=nginx:1.27 --override-type=strategic --overrides
        '{"spec":{"containers":[{"name":"probed","livenessProbe":{"tcpSocket":{"port":81},"periodSeconds":2}}]}}'
    - wait: 20s
