# A class in one cluster. Each subject has its commands and manifests, and the time that then passes.
- subject: Service
  do:
    - kubectl create deployment web --image=nginx:1.27 --replicas=3
    - |
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec:
        selector: {app: web}
        ports: [{port: 80, targetPort: 80}]
- subject: stuck rollout
  do:
    - kubectl set image deployment/web nginx=nginx:1.277-typo
- subject: NetworkPolicy
  do:
    - kubectl rollout undo deployment/web
    - kubectl run client --image=busybox:1.36 -- sleep 36000
    - |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: web-from-frontend}
      spec:
        podSelector: {matchLabels: {app: web}}
        policyTypes: [Ingress]
        ingress:
        - from: [{podSelector: {matchLabels: {role: frontend}}}]
    - kubectl exec client -- wget -qO- -T 3 http://web
- subject: StatefulSet
  do:
    - |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        serviceName: db
        replicas: 2
        selector: {matchLabels: {app: db}}
        template:
          metadata: {labels: {app: db}}
          spec:
            containers:
            - name: redis
              image: redis:7
              volumeMounts: [{name: data, mountPath: /data}]
        volumeClaimTemplates:
        - metadata: {name: data}
          spec:
            accessModes: [ReadWriteOnce]
            resources: {requests: {storage: 1Gi}}
- subject: RBAC
  do:
    - kubectl create serviceaccount intern
    - kubectl create role pod-reader --verb=get,list --resource=pods
    - kubectl create rolebinding intern-reads --role=pod-reader --serviceaccount=default:intern
    - kubectl delete pod client --as=system:serviceaccount:default:intern
- subject: anti-affinity
  do:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cache}
      spec:
        replicas: 4
        selector: {matchLabels: {app: cache}}
        template:
          metadata: {labels: {app: cache}}
          spec:
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                - labelSelector: {matchLabels: {app: cache}}
                  topologyKey: kubernetes.io/hostname
            containers: [{name: redis, image: "redis:7"}]
- subject: liveness probe
  do:
    - kubectl delete deployment cache
    - |
      apiVersion: v1
      kind: Pod
      metadata: {name: sick}
      spec:
        containers:
        - name: nginx
          image: nginx:1.27
          livenessProbe:
            httpGet: {path: /healthz, port: 80}
            periodSeconds: 5
- subject: ResourceQuota
  do:
    - kubectl delete pod sick
    - kubectl create namespace team-a
    - kubectl create quota small --hard=pods=2 -n team-a
    - kubectl create deployment api --image=nginx:1.27 --replicas=4 -n team-a
- subject: backoffLimit
  do:
    - |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: migrate}
      spec:
        backoffLimit: 2
        template:
          spec:
            restartPolicy: Never
            containers:
            - name: migrate
              image: busybox:1.36
              command: [sh, -c, "echo migrating; sleep 2; exit 1"]
  seconds: 60
- subject: blocked drain
  do:
    - kubectl create pdb web-pdb --selector=app=web --min-available=3
    - kubectl drain worker-1 --ignore-daemonsets --pod-selector=app=web --timeout=12s
- subject: scaling
  do:
    - kubectl uncordon worker-1
    - kubectl create deployment shop --image=nginx:1.27
    - kubectl scale deployment shop --replicas=4
- subject: rolling update
  do:
    - kubectl set image deployment/shop nginx=nginx:1.28
  seconds: 40
- subject: rollback
  do:
    - kubectl rollout undo deployment/shop
  seconds: 40
- subject: NodePort
  do:
    - kubectl expose deployment shop --port=80 --type=NodePort
- subject: DNS
  do:
    - kubectl exec client -- nslookup shop.default.svc.cluster.local
- subject: self-healing
  do:
    - kubectl delete $(kubectl get pods -l app=shop -o name | head -1)
- subject: ConfigMap
  do:
    - kubectl create configmap settings --from-literal=COLOR=blue
    - kubectl set env deployment/shop --from=configmap/settings
  seconds: 40
- subject: Secret
  do:
    - kubectl create secret generic password --from-literal=password=example
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: vault }
      spec:
        containers:
          - { name: nginx, image: 'nginx:1.27', volumeMounts: [{ name: secret, mountPath: /secret }] }
        volumes: [{ name: secret, secret: { secretName: password } }]
- subject: PersistentVolumeClaim
  do:
    - |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: files }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 2Gi } } }
      ---
      apiVersion: v1
      kind: Pod
      metadata: { name: writer }
      spec:
        containers:
          - { name: nginx, image: 'nginx:1.27', volumeMounts: [{ name: files, mountPath: /files }] }
        volumes: [{ name: files, persistentVolumeClaim: { claimName: files } }]
- subject: init container
  do:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: prepared }
      spec:
        initContainers: [{ name: setup, image: 'busybox:1.36', command: [sleep, '3'] }]
        containers: [{ name: nginx, image: 'nginx:1.27' }]
- subject: sidecar
  do:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: pair }
      spec:
        containers:
          - { name: nginx, image: 'nginx:1.27', volumeMounts: [{ name: logs, mountPath: /logs }] }
          - name: shipper
            image: busybox:1.36
            command: [sleep, '36000']
            volumeMounts: [{ name: logs, mountPath: /logs }]
        volumes: [{ name: logs, emptyDir: {} }]
- subject: memory limit
  do:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: greedy }
      spec:
        containers:
          - name: stress
            image: polinux/stress
            command: [stress, --vm, '1', --vm-bytes, 250M]
            resources: { limits: { memory: 100Mi } }
- subject: readiness probe
  do:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: slow }
      spec:
        replicas: 2
        selector: { matchLabels: { app: slow } }
        template:
          metadata: { labels: { app: slow } }
          spec:
            containers:
              - { name: nginx, image: 'nginx:1.27', readinessProbe: { httpGet: { path: /ready, port: 80 } } }
    - kubectl expose deployment slow --port=80
- subject: requests
  do:
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: huge }
      spec:
        containers: [{ name: nginx, image: 'nginx:1.27', resources: { requests: { cpu: 64 } } }]
- subject: DaemonSet
  do:
    - |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: agent }
      spec:
        selector: { matchLabels: { app: agent } }
        template:
          metadata: { labels: { app: agent } }
          spec:
            containers: [{ name: nginx, image: 'nginx:1.27' }]
- subject: topology spread
  do:
    - |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: even }
      spec:
        replicas: 6
        selector: { matchLabels: { app: even } }
        template:
          metadata: { labels: { app: even } }
          spec:
            topologySpreadConstraints:
              - maxSkew: 1
                topologyKey: topology.kubernetes.io/zone
                whenUnsatisfiable: DoNotSchedule
                labelSelector: { matchLabels: { app: even } }
            containers: [{ name: nginx, image: 'nginx:1.27' }]
- subject: node selector
  do:
    - kubectl label node worker-2 disk=ssd
    - |
      apiVersion: v1
      kind: Pod
      metadata: { name: fast }
      spec:
        nodeSelector: { disk: ssd }
        containers: [{ name: nginx, image: 'nginx:1.27' }]
- subject: taint
  do:
    - kubectl taint node worker-3 gpu=true:NoSchedule
    - kubectl create deployment plain --image=nginx:1.27 --replicas=3
- subject: RoleBinding
  do:
    - kubectl create rolebinding viewers --clusterrole=view --user=jane
- subject: can-i
  do:
    - kubectl auth can-i create deployments --as=jane
- subject: CronJob
  do:
    - kubectl create cronjob tick --image=busybox:1.36 --schedule='* * * * *' -- date
  seconds: 130
- subject: parallel Job
  do:
    - |
      apiVersion: batch/v1
      kind: Job
      metadata: { name: batch }
      spec:
        completions: 4
        parallelism: 2
        template:
          spec:
            restartPolicy: Never
            containers: [{ name: work, image: 'busybox:1.36', command: [sleep, '2'] }]
- subject: Namespace
  do:
    - kubectl create namespace dev
    - kubectl create deployment shop --image=nginx:1.27 -n dev
- subject: LimitRange
  do:
    - |
      apiVersion: v1
      kind: LimitRange
      metadata: { name: sizes }
      spec: { limits: [{ type: Container, max: { memory: 512Mi }, default: { memory: 128Mi } }] }
- subject: default limits
  do:
    - kubectl run modest --image=nginx:1.27
- subject: Pod Security
  do:
    - kubectl label namespace dev pod-security.kubernetes.io/enforce=baseline
    - kubectl run tool --image=nginx:1.27 --privileged -n dev
- subject: Ingress
  do:
    - kubectl create ingress shop --rule='shop.example.com/*=shop:80'
- subject: autoscaler
  do:
    - kubectl autoscale deployment plain --min=2 --max=6 --cpu-percent=50
- subject: crash loop
  do:
    - kubectl run crash --image=busybox:1.36 -- sh -c 'exit 1'
  seconds: 40
- subject: cordon
  do:
    - kubectl cordon worker-2
- subject: drain
  do:
    - kubectl drain worker-2 --ignore-daemonsets --pod-selector=app=even
