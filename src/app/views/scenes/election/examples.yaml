- picture: { scene: election }
  shows: cp-3
  do: [fault: { kind: stop, target: '${{ leader }}', how: power }, wait: 25s]
  cluster: default
  let: { leader: { cel: "leaders['etcd']" } }
