# Control plane nodes have a NoSchedule taint. This Pod tolerates it and selects one of them.
apiVersion: v1
kind: Pod
metadata:
  name: on-control-plane
spec:
  nodeSelector:
    node-role.kubernetes.io/control-plane: ''
  tolerations:
    - key: node-role.kubernetes.io/control-plane
      operator: Exists
      effect: NoSchedule
  containers:
    - name: app
      image: nginx:1.27
