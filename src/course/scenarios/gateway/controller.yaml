apiVersion: v1
kind: Namespace
metadata:
  name: gateway-system
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: gateway-controller
  namespace: gateway-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: gateway-controller
rules:
  - apiGroups: [gateway.networking.k8s.io]
    resources: [gatewayclasses, gateways, httproutes, referencegrants]
    verbs: [list, watch]
  - apiGroups: [gateway.networking.k8s.io]
    resources: [gatewayclasses/status, gateways/status, httproutes/status]
    verbs: [update]
  - apiGroups: ['']
    resources: [namespaces, secrets]
    verbs: [list, watch]
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [list, watch]
  - apiGroups: ['']
    resources: [services]
    verbs: [list, watch, create, update, delete]
  - apiGroups: [apps]
    resources: [deployments]
    verbs: [list, watch, create, update, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: gateway-controller
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: gateway-controller
subjects:
  - kind: ServiceAccount
    name: gateway-controller
    namespace: gateway-system
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gateway-controller
  namespace: gateway-system
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: gateway-controller
  template:
    metadata:
      labels:
        app.kubernetes.io/name: gateway-controller
    spec:
      serviceAccountName: gateway-controller
      containers:
        - name: controller
          image: kubarium/gateway-controller:v1.6.0
          resources:
            requests: { cpu: 10m, memory: 32Mi }
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata:
  name: kubarium
spec:
  controllerName: kubarium/gateway-controller
