elect:
  observed: 'true'
  right:
    stop etcd first:
      - fault:
          kind: stop
          target: ${{ first }}/etcd
      - fault:
          kind: stop
          target: ${{ first }}
          how: power
  wrong:
    stop the API server:
      fault:
        kind: stop
        target: ${{ first }}/kube-apiserver
    stop only etcd:
      fault:
        kind: stop
        target: ${{ first }}/etcd

lost:
  observed: 'false'
  right:
    power off all three:
      fault:
        kind: stop
        target: cp-1 cp-2 cp-3
        how: power
  wrong:
    power off a worker:
      fault:
        kind: stop
        target: worker-1
        how: power

heal:
  right:
    one after the other:
      - fault:
          kind: start
          target: ${{ second }}
      - wait: 3s
      - fault:
          kind: start
          target: ${{ first }}
  wrong:
    power on only one:
      fault:
        kind: start
        target: ${{ first }}
