# What random cases are drawn from. common/Dice.ts explains `NAME?`, `$one`, `$some` and `$with`.
# `$CASE` is the case's name. In an item of a list, the merge key comes first.

writeQuery:
  $one:
    [
      {},
      {},
      { fieldValidation: Strict },
      { fieldValidation: Strict, fieldManager: kubectl-edit },
      { dryRun: All },
    ]
listQuery:
  labelSelector?:
    $one:
      [
        app=web,
        app!=web,
        'tier in (front,back)',
        '!tier',
        'app,tier notin (back)',
        'app: web',
        app=my web,
        tier in front,
        app=web=1,
        'app==web,',
      ]
  fieldSelector?:
    $one:
      [
        metadata.name=web,
        metadata.name!=web,
        status.phase=Pending,
        spec.nodeName=,
        spec.type=ClusterIP,
        type=Opaque,
        name=web,
        metadata.name,
      ]
  limit?: '1'
deleteOptions:
  propagationPolicy?: { $one: [Background, Foreground, Orphan, Foreground, Orphan, orphan] }
  gracePeriodSeconds?: { $one: [0, 1, 60, -1] }
  $with?: { $one: [{}, {}, { dryRun: [All] }, { preconditions: { uid: other } }] }
namespace:
  labels?:
    $one:
      - { pod-security.kubernetes.io/enforce: baseline }
      - { pod-security.kubernetes.io/warn: { $one: [baseline, restricted] } }
      - { team: shop }
limits:
  metadata: { name: limits }
  spec: &limitRange
    limits:
      $some:
        - {
            type: Container,
            default?: { cpu: 500m, memory: 512Mi },
            defaultRequest?: { cpu: 100m },
            max?: { cpu: 2, memory: 1Gi },
            min?: { cpu: 50m },
            maxLimitRequestRatio?: { cpu: 10 },
          }
        - { type: Pod, max: { cpu: 4 }, min?: { memory: 16Mi } }
        - { type: PersistentVolumeClaim, max: { storage: 5Gi }, min?: { storage: 1Gi } }

parts:
  - &meta
    labels: { app: { $one: [web, web, shop] }, tier?: { $one: [front, back] } }
    annotations?: { example.org/note: { $one: [first, second] } }
    $with?: { finalizers?: [example.org/keep] }
  - &selector
    matchLabels: { app: web }
    $with?: { matchExpressions?: [{ key: app, operator: In, values: [web, shop] }] }
  - &port { $one: [80, 8080, http] }
  - &handler
    $one:
      - httpGet:
          {
            path: /healthz,
            port: *port,
            scheme?: HTTPS,
            httpHeaders?: [{ name: X-Probe, value: '1' }],
          }
      - exec: { command: [cat, /tmp/ok] }
      - tcpSocket: { port: *port }
  - &probe
    $with: { $one: [*handler, *handler, { grpc: { port: 9000 } }] }
    initialDelaySeconds?: 5
    periodSeconds?: { $one: [2, 20] }
    failureThreshold?: 5
    successThreshold?: 1
  - &resources
    requests?: { cpu: { $one: [100m, 0.25, '0.5'] }, memory: { $one: [64Mi, 128M, 0.1Gi] } }
    limits?: { cpu?: { $one: [500m, 1] }, memory: { $one: [256Mi, 1Gi] }, ephemeral-storage?: 1Gi }
  - &container
    name: app
    image: { $one: ['nginx:1.27', 'nginx:1.28', nginx] }
    ports?:
      {
        $some:
          [{ containerPort: 80, name: http }, { containerPort: 53, protocol: UDP, hostPort?: 53 }],
      }
    resources: *resources
    env?:
      $some:
        - { name: MODE, value: { $one: [dev, prod] } }
        - { name: KEY, valueFrom: { secretKeyRef: { name: db, key: password, optional?: true } } }
        - { name: URL, valueFrom: { configMapKeyRef: { name: settings, key: url } } }
        - {
            name: POD,
            valueFrom: { fieldRef: { fieldPath: { $one: [metadata.name, status.podIP] } } },
          }
        - { name: CPU, valueFrom: { resourceFieldRef: { resource: limits.cpu, divisor?: 1m } } }
    $with?:
      livenessProbe?: *probe
      readinessProbe: *probe
      startupProbe?: *probe
    $withMore?:
      command?: [sh, -c, sleep 3600]
      imagePullPolicy?: { $one: [Always, Never] }
      envFrom?:
        [{ $one: [{ configMapRef: { name: settings } }, { secretRef: { name: db }, prefix: DB_ }] }]
      lifecycle?: { preStop: { $one: [*handler, { sleep: { seconds: 5 } }] } }
      terminationMessagePolicy?: FallbackToLogsOnError
      resizePolicy?: [{ resourceName: cpu, restartPolicy: NotRequired }]
      securityContext?:
        runAsUser?: { $one: [0, 1000] }
        $with: { $one: [{ privileged: true }, { allowPrivilegeEscalation: false }] }
        capabilities?: { add?: [NET_ADMIN], drop: [ALL] }
        readOnlyRootFilesystem?: true
  - &claim
    accessModes: { $some: [ReadWriteOnce, ReadOnlyMany, ReadWriteMany] }
    resources: { requests: { storage: { $one: [1Gi, 500Mi, 10G] } } }
    storageClassName?: { $one: [standard, ''] }
    volumeMode?: { $one: [Filesystem, Block] }
  - &volume
    $one:
      - emptyDir: { medium?: Memory, sizeLimit?: 64Mi }
      - configMap: { name: settings, items?: [{ key: url, path: url.txt }], defaultMode?: 256 }
      - secret: { secretName: db, optional?: true }
      - persistentVolumeClaim: { claimName: data }
      - hostPath: { path: /var/log, type?: Directory }
      - nfs: { server: files.example.org, path: /share }
      - downwardAPI: { items: [{ path: labels, fieldRef: { fieldPath: metadata.labels } }] }
      - projected:
          {
            sources:
              {
                $some:
                  [
                    { secret: { name: db } },
                    { serviceAccountToken: { path: token, expirationSeconds: 3600 } },
                  ],
              },
          }
      - ephemeral: { volumeClaimTemplate: { spec: *claim } }
  - &nodeTerm
    matchExpressions:
      $some:
        [
          { key: disk, operator: In, values: [ssd] },
          { key: gpu, operator: Exists },
          { key: cores, operator: Gt, values: ['4'] },
        ]
  - &podTerm { topologyKey: kubernetes.io/hostname, labelSelector: *selector, namespaces?: [shop] }
  - &podSpec
    $with:
      $one:
        - containers: [*container]
        - containers: [*container, { name: log, image: 'busybox:1.36', args?: [tail, -f] }]
        - containers:
            [
              {
                $with: *container,
                volumeMounts: [{ mountPath: /data, name: data, readOnly?: true, subPath?: site }],
              },
            ]
          volumes: [{ name: data, $with: *volume }]
    $withPlacement?:
      nodeSelector?: { disk: ssd }
      tolerations?:
        $some:
          - { key: dedicated, operator: Equal, value: shop, effect: NoSchedule }
          - {
              key: node.kubernetes.io/not-ready,
              operator: Exists,
              effect: NoExecute,
              tolerationSeconds: 60,
            }
      affinity?:
        $one:
          - nodeAffinity:
              { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [*nodeTerm] } }
          - nodeAffinity:
              {
                preferredDuringSchedulingIgnoredDuringExecution:
                  [{ weight: 10, preference: *nodeTerm }],
              }
          - podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [*podTerm] }
          - podAffinity:
              {
                preferredDuringSchedulingIgnoredDuringExecution:
                  [{ weight: 50, podAffinityTerm: *podTerm }],
              }
      topologySpreadConstraints?:
        - {
            topologyKey: topology.kubernetes.io/zone,
            maxSkew: 1,
            whenUnsatisfiable: DoNotSchedule,
            labelSelector: *selector,
            minDomains?: 2,
          }
    $withMore?:
      initContainers?:
        [{ name: init, image: 'busybox:1.36', restartPolicy?: Always, resources?: *resources }]
      terminationGracePeriodSeconds?: { $one: [0, 10] }
      serviceAccountName?: default
      imagePullSecrets?: [{ name: registry }]
      securityContext?:
        { runAsNonRoot?: true, fsGroup?: 2000, seccompProfile?: { type: RuntimeDefault } }
      $with?:
        $one:
          - { hostNetwork: true, dnsPolicy: ClusterFirstWithHostNet }
          - {
              dnsPolicy: None,
              dnsConfig:
                {
                  nameservers: [192.0.2.53],
                  searches?: [shop.local],
                  options?: [{ name: ndots, value: '2' }],
                },
            }
          - { hostname: web, subdomain: shop }
          - { hostAliases: [{ ip: 192.0.2.7, hostnames: [db.local] }] }
          - { priorityClassName: system-cluster-critical }
          - { automountServiceAccountToken: false }
          - { schedulingGates: [{ name: example.org/wait }] }
  - &template { metadata: { labels: { app: web, version?: v2 } }, spec: *podSpec }
  - &replicas { $one: [0, 2, 3] }
  - &count { $one: [1, 2, 25%] }
  - &job
    template: { spec: { restartPolicy: { $one: [Never, Never, OnFailure] }, $with: *podSpec } }
    $with?: { completions: { $one: [2, 5] }, parallelism?: 2, completionMode?: Indexed }
    backoffLimit?: { $one: [0, 2] }
    activeDeadlineSeconds?: 60
    ttlSecondsAfterFinished?: 100
    suspend?: { $one: [true, false] }
    $withMore?:
      podFailurePolicy?:
        { rules: [{ action: FailJob, onExitCodes: { operator: In, values: [1, 42] } }] }
  - &merge { method: PATCH, headers: { Content-Type: application/merge-patch+json } }
  - &strategic { method: PATCH, headers: { Content-Type: application/strategic-merge-patch+json } }
  - &scale
    path: scale
    $with:
      $one:
        - { method: GET }
        - { $with: *merge, body: { spec: { replicas: *replicas } } }
        - {
            method: PUT,
            body:
              &scaleBody {
                apiVersion: autoscaling/v1,
                kind: Scale,
                metadata: { name: web },
                spec: { replicas: *replicas },
              },
          }
        - {
            method: PATCH,
            query: { fieldManager: scaler, force?: 'true' },
            headers: { Content-Type: application/apply-patch+yaml },
            body: *scaleBody,
          }
  - &replicaStatus {
      $with: *merge,
      path: status,
      body: { status: { replicas: 3, readyReplicas: 2, availableReplicas?: 1 } },
    }
  - &rules
    $some:
      - {
          apiGroups: [''],
          resources: { $some: [pods, pods/log, secrets] },
          verbs: { $some: [get, list, watch] },
        }
      - { apiGroups: [apps], resources: [deployments], resourceNames?: [web], verbs: ['*'] }
  - &subjects
    $some:
      - { kind: User, name: jane, apiGroup?: rbac.authorization.k8s.io }
      - { kind: Group, name: testers }
      - { kind: ServiceAccount, name: default, namespace: $CASE }
  - &backend { service: { name: web, port: { $one: [{ number: 80 }, { name: http }] } } }
  - &peers
    $some:
      - { podSelector: *selector, namespaceSelector?: { matchLabels: { team: shop } } }
      - { ipBlock: { cidr: 10.0.0.0/16, except?: [10.0.1.0/24] } }
  - &policyPorts {
      $some: [{ port: *port, protocol?: TCP }, { port: 5000, endPort: 5100, protocol: UDP }],
    }
  - &schema
    type: object
    properties:
      spec:
        type: object
        required: [image]
        x-kubernetes-validations?: [{ rule: self.replicas <= 5, message: at most five }]
        properties:
          image: { type: string, pattern?: '^[a-z0-9:.]+$', maxLength?: 40 }
          replicas: { type: integer, minimum?: 0, default: 1 }
          size: { type: string, enum: [small, large] }
          hosts: { type: array, items: { type: string }, x-kubernetes-list-type?: set }
          settings: { type: object, additionalProperties: { type: string } }
      status: { type: object, x-kubernetes-preserve-unknown-fields: true }
  - &definition
    group: $CASE.example.org
    scope: Namespaced
    names: { plural: sites, kind: Site, shortNames?: [si] }
    versions:
      - name: v1
        served: true
        storage: true
        schema: { openAPIV3Schema: *schema }
        subresources:
          {
            status: {},
            scale: { specReplicasPath: .spec.replicas, statusReplicasPath: .status.replicas },
          }
        additionalPrinterColumns?: [{ name: Image, type: string, jsonPath: .spec.image }]

kinds:
  - resource: pods
    weight: 8
    manifest:
      apiVersion: v1
      kind: Pod
      metadata: *meta
      spec:
        {
          $with: *podSpec,
          restartPolicy?: { $one: [Never, OnFailure] },
          nodeName?: node-1,
          activeDeadlineSeconds?: { $one: [30, 60] },
        }
    subresources:
      - {
          method: POST,
          path: eviction,
          body:
            {
              apiVersion: policy/v1,
              kind: Eviction,
              metadata: { name: web },
              deleteOptions: { gracePeriodSeconds: 5 },
            },
        }
      - {
          method: POST,
          path: binding,
          body:
            {
              apiVersion: v1,
              kind: Binding,
              metadata: { name: web },
              target: { kind: Node, name: node-2 },
            },
        }
      - {
          $with: *strategic,
          path: resize,
          body: { spec: { containers: [{ name: app, resources: *resources }] } },
        }
      - {
          $with: *strategic,
          path: ephemeralcontainers,
          body:
            {
              spec:
                {
                  ephemeralContainers: [{ name: debug, image: busybox, targetContainerName?: app }],
                },
            },
        }
      - {
          $with: *strategic,
          path: status,
          body:
            {
              status:
                {
                  phase: { $one: [Running, Failed] },
                  podIP?: 10.244.1.5,
                  conditions?: [{ type: Ready, status: 'True' }],
                },
            },
        }
      - {
          method: GET,
          path: log,
          query: { container?: { $one: [app, other] }, tailLines?: { $one: ['5', '-1'] } },
        }
  - resource: deployments
    weight: 6
    manifest:
      apiVersion: apps/v1
      kind: Deployment
      metadata: *meta
      spec:
        replicas?: *replicas
        selector: *selector
        template: *template
        strategy?:
          {
            $one:
              [
                { type: Recreate },
                { type: RollingUpdate, rollingUpdate: { maxSurge: *count, maxUnavailable?: 0 } },
              ],
          }
        $with?:
          {
            minReadySeconds?: 5,
            revisionHistoryLimit?: 3,
            progressDeadlineSeconds?: 60,
            paused?: true,
          }
    subresources: [*scale, *scale, *replicaStatus]
  - resource: replicasets
    manifest:
      {
        apiVersion: apps/v1,
        kind: ReplicaSet,
        metadata: *meta,
        spec: { replicas?: *replicas, selector: *selector, template: *template },
      }
    subresources: [*scale, *replicaStatus]
  - resource: replicationcontrollers
    manifest:
      {
        apiVersion: v1,
        kind: ReplicationController,
        metadata: *meta,
        spec: { replicas?: *replicas, selector?: { app: web }, template: *template },
      }
    subresources: [*scale, *replicaStatus]
  - resource: statefulsets
    weight: 3
    manifest:
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: *meta
      spec:
        serviceName: { $one: [web, db] }
        replicas?: *replicas
        selector: *selector
        template: *template
        podManagementPolicy?: Parallel
        updateStrategy?:
          { $one: [{ type: OnDelete }, { type: RollingUpdate, rollingUpdate: { partition: 1 } }] }
        volumeClaimTemplates?: [{ metadata: { name: store }, spec: *claim }]
        $with?:
          {
            persistentVolumeClaimRetentionPolicy?: { whenDeleted: Delete },
            ordinals?: { start: 1 },
          }
    subresources: [*scale, *replicaStatus]
  - resource: daemonsets
    weight: 2
    manifest:
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: *meta
      spec:
        selector: *selector
        template: *template
        updateStrategy?:
          {
            $one:
              [
                { type: OnDelete },
                { rollingUpdate: { maxUnavailable: *count } },
                { rollingUpdate: { maxUnavailable: 0, maxSurge: 1 } },
              ],
          }
    subresources:
      - {
          $with: *merge,
          path: status,
          body: { status: { numberReady: 1, desiredNumberScheduled: 2 } },
        }
      - *scale
  - resource: jobs
    weight: 3
    manifest: { apiVersion: batch/v1, kind: Job, metadata: *meta, spec: *job }
    subresources: [{ $with: *merge, path: status, body: { status: { active: 1, succeeded?: 1 } } }]
  - resource: cronjobs
    weight: 3
    manifest:
      apiVersion: batch/v1
      kind: CronJob
      metadata: *meta
      spec:
        schedule: { $one: ['*/5 * * * *', '0 3 * * MON', '@hourly', '* * * * * *', '60 * * * *'] }
        jobTemplate: { spec: *job }
        timeZone?: { $one: [Asia/Seoul, Etc/UTC] }
        concurrencyPolicy?: { $one: [Forbid, Replace] }
        $with?: { suspend?: true, startingDeadlineSeconds?: 30, successfulJobsHistoryLimit?: 1 }
  - resource: services
    weight: 6
    manifest:
      apiVersion: v1
      kind: Service
      metadata: *meta
      spec:
        selector: { app: { $one: [web, shop] } }
        ports:
          $one:
            - [{ port: 80, targetPort?: *port }]
            - [{ port: 80, name: http, appProtocol?: http }, { port: 53, name: dns, protocol: UDP }]
        $with:
          $one:
            - {}
            - { type: ClusterIP, clusterIP: { $one: [None, 10.96.0.50, 10.96.0.51] } }
            - {
                type: NodePort,
                externalTrafficPolicy?: Local,
                ports?: [{ port: 80, nodePort: { $one: [30020, 30021] } }],
              }
            - {
                type: LoadBalancer,
                externalTrafficPolicy?: Local,
                loadBalancerSourceRanges?: [192.0.2.0/24],
                allocateLoadBalancerNodePorts?: false,
              }
            - { type: ExternalName, externalName: db.example.org }
        $withMore?:
          $with?:
            {
              sessionAffinity: ClientIP,
              sessionAffinityConfig?: { clientIP: { timeoutSeconds: 60 } },
            }
          externalIPs?: [192.0.2.20]
          internalTrafficPolicy?: Local
          trafficDistribution?: PreferSameZone
          ipFamilyPolicy?: PreferDualStack
    subresources:
      [
        {
          $with: *merge,
          path: status,
          body: { status: { loadBalancer: { ingress: [{ ip: 192.0.2.30 }] } } },
        },
      ]
  - resource: configmaps
    weight: 2
    manifest:
      {
        apiVersion: v1,
        kind: ConfigMap,
        metadata: *meta,
        data: { url: { $one: ['http://db', '5432'] }, app.conf?: "a=1\nb=2\n" },
        binaryData?: { logo: aGVsbG8= },
        immutable?: true,
      }
  - resource: secrets
    weight: 2
    manifest:
      apiVersion: v1
      kind: Secret
      metadata: *meta
      immutable?: true
      $with:
        $one:
          - { data: { password: { $one: [c2VjcmV0, b3RoZXI=] } }, stringData?: { user: jane } }
          - { type: kubernetes.io/tls, stringData: { tls.crt: certificate, tls.key: key } }
          - { type: kubernetes.io/basic-auth, stringData: { username: jane, password?: secret } }
          - {
              type: kubernetes.io/dockerconfigjson,
              stringData: { .dockerconfigjson: '{"auths":{}}' },
            }
  - resource: ingresses
    weight: 3
    manifest:
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: *meta
      spec:
        ingressClassName?: nginx
        defaultBackend?: *backend
        tls?: [{ hosts: [shop.example.org], secretName: tls }]
        rules:
          - host: { $one: [shop.example.org, '*.example.org'] }
            http:
              {
                paths:
                  {
                    $some:
                      [
                        { path: /, pathType: Prefix, backend: *backend },
                        {
                          path: /api,
                          pathType: { $one: [Exact, ImplementationSpecific] },
                          backend: *backend,
                        },
                      ],
                  },
              }
  - resource: networkpolicies
    weight: 3
    manifest:
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: *meta
      spec:
        {
          podSelector: { $one: [{}, *selector] },
          policyTypes?: { $some: [Ingress, Egress] },
          ingress: [{ from: *peers, ports?: *policyPorts }],
          egress?: [{ to?: *peers, ports: *policyPorts }],
        }
  - resource: endpointslices
    manifest:
      apiVersion: discovery.k8s.io/v1
      kind: EndpointSlice
      metadata: *meta
      addressType: IPv4
      ports: [{ port: 80, name?: http, protocol?: TCP }]
      endpoints:
        [
          {
            addresses: { $some: [10.244.1.5, 10.244.2.6] },
            conditions?: { ready: true },
            hostname?: web-0,
            nodeName?: node-1,
          },
        ]
  - resource: endpoints
    manifest:
      {
        apiVersion: v1,
        kind: Endpoints,
        metadata: *meta,
        subsets:
          [
            {
              addresses: { $some: [{ ip: 10.244.1.5, hostname?: web-0 }, { ip: 10.244.2.6 }] },
              ports: [{ port: 80, name?: http }],
            },
          ],
      }
  - resource: persistentvolumeclaims
    weight: 2
    manifest:
      {
        apiVersion: v1,
        kind: PersistentVolumeClaim,
        metadata: *meta,
        spec:
          {
            $with: *claim,
            volumeName?: disk,
            selector?: *selector,
            dataSource?: { kind: PersistentVolumeClaim, name: old },
          },
      }
    subresources:
      [
        {
          $with: *merge,
          path: status,
          body:
            { status: { phase: Bound, capacity: { storage: 1Gi }, accessModes?: [ReadWriteOnce] } },
        },
      ]
  - resource: persistentvolumes
    weight: 2
    clusterScoped: true
    manifest:
      apiVersion: v1
      kind: PersistentVolume
      metadata: *meta
      spec:
        capacity: { storage: { $one: [1Gi, 5Gi] } }
        accessModes: { $some: [ReadWriteOnce, ReadWriteMany] }
        persistentVolumeReclaimPolicy?: { $one: [Retain, Delete, Recycle] }
        storageClassName?: manual
        claimRef?: { namespace: shop, name: data }
        $with:
          $one:
            - hostPath: { path: /mnt/data, type?: DirectoryOrCreate }
            - { nfs: { server: files.example.org, path: /share }, mountOptions?: [hard] }
            - {
                local: { path: /mnt/disk },
                nodeAffinity: { required: { nodeSelectorTerms: [*nodeTerm] } },
              }
            - csi: { driver: disk.example.org, volumeHandle: disk-1, fsType?: ext4 }
  - resource: storageclasses
    clusterScoped: true
    manifest:
      {
        apiVersion: storage.k8s.io/v1,
        kind: StorageClass,
        metadata: *meta,
        provisioner: { $one: [kubernetes.io/no-provisioner, disk.example.org] },
        parameters?: { type: ssd },
        reclaimPolicy?: Retain,
        volumeBindingMode?: WaitForFirstConsumer,
        allowVolumeExpansion?: true,
      }
  - resource: horizontalpodautoscalers
    weight: 2
    manifest:
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: *meta
      spec:
        scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web }
        minReplicas?: 2
        maxReplicas: { $one: [5, 10] }
        metrics?:
          $some:
            - {
                type: Resource,
                resource: { name: cpu, target: { type: Utilization, averageUtilization: 50 } },
              }
            - {
                type: Resource,
                resource: { name: memory, target: { type: AverageValue, averageValue: 100Mi } },
              }
            - {
                type: Pods,
                pods:
                  { metric: { name: requests }, target: { type: AverageValue, averageValue: 1k } },
              }
        behavior?:
          {
            scaleDown:
              {
                stabilizationWindowSeconds: 60,
                selectPolicy?: Min,
                policies?: [{ type: Percent, value: 50, periodSeconds: 15 }],
              },
          }
  - resource: poddisruptionbudgets
    manifest:
      {
        apiVersion: policy/v1,
        kind: PodDisruptionBudget,
        metadata: *meta,
        spec:
          {
            selector: *selector,
            $with: { $one: [{ minAvailable: *count }, { maxUnavailable: *count }] },
            unhealthyPodEvictionPolicy?: AlwaysAllow,
          },
      }
  - resource: resourcequotas
    manifest:
      {
        apiVersion: v1,
        kind: ResourceQuota,
        metadata: *meta,
        spec:
          {
            hard:
              {
                pods: { $one: [2, '10'] },
                requests.cpu?: 1500m,
                limits.memory?: 2Gi,
                count/deployments.apps?: 3,
              },
            scopes?: [NotTerminating],
          },
      }
  - resource: limitranges
    manifest: { apiVersion: v1, kind: LimitRange, metadata: *meta, spec: *limitRange }
  - resource: serviceaccounts
    manifest:
      {
        apiVersion: v1,
        kind: ServiceAccount,
        metadata: *meta,
        imagePullSecrets?: [{ name: registry }],
        automountServiceAccountToken?: false,
      }
    subresources:
      - {
          method: POST,
          path: token,
          body:
            {
              apiVersion: authentication.k8s.io/v1,
              kind: TokenRequest,
              spec: { expirationSeconds: { $one: [600, 60, 7200] }, audiences?: [vault] },
            },
        }
  - resource: roles
    manifest:
      { apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: *meta, rules: *rules }
  - resource: clusterroles
    clusterScoped: true
    manifest:
      {
        apiVersion: rbac.authorization.k8s.io/v1,
        kind: ClusterRole,
        metadata: *meta,
        rules: { $one: [*rules, [{ nonResourceURLs: [/healthz], verbs: [get] }]] },
        aggregationRule?: { clusterRoleSelectors: [*selector] },
      }
  - resource: rolebindings
    manifest:
      {
        apiVersion: rbac.authorization.k8s.io/v1,
        kind: RoleBinding,
        metadata: *meta,
        subjects: *subjects,
        roleRef:
          { apiGroup: rbac.authorization.k8s.io, kind: { $one: [Role, ClusterRole] }, name: view },
      }
  - resource: clusterrolebindings
    clusterScoped: true
    manifest:
      {
        apiVersion: rbac.authorization.k8s.io/v1,
        kind: ClusterRoleBinding,
        metadata: *meta,
        subjects: *subjects,
        roleRef:
          { apiGroup?: rbac.authorization.k8s.io, kind: ClusterRole, name: { $one: [view, edit] } },
      }
  - resource: namespaces
    clusterScoped: true
    manifest:
      {
        apiVersion: v1,
        kind: Namespace,
        metadata:
          {
            labels:
              {
                team: { $one: [shop, ops] },
                pod-security.kubernetes.io/enforce?: restricted,
                pod-security.kubernetes.io/enforce-version?: latest,
              },
          },
      }
  - resource: nodes
    clusterScoped: true
    manifest:
      apiVersion: v1
      kind: Node
      metadata: *meta
      spec:
        {
          unschedulable?: true,
          podCIDR?: 10.244.7.0/24,
          taints:
            {
              $some:
                [
                  { key: dedicated, value: shop, effect: NoSchedule },
                  { key: draining, effect: NoExecute },
                ],
            },
        }
  - resource: priorityclasses
    clusterScoped: true
    manifest:
      {
        apiVersion: scheduling.k8s.io/v1,
        kind: PriorityClass,
        metadata: *meta,
        value: { $one: [1000, 2000, 2000000000] },
        preemptionPolicy?: Never,
        description?: For the shop,
      }
  - resource: sites
    weight: 2
    definition: { metadata: { name: sites.$CASE.example.org }, spec: *definition }
    manifest:
      {
        apiVersion: $CASE.example.org/v1,
        kind: Site,
        metadata: *meta,
        spec:
          {
            image: { $one: [nginx, 'nginx:1.28'] },
            replicas?: *replicas,
            size?: small,
            hosts?: { $some: [a, b] },
            settings?: { mode: dev },
          },
      }
    subresources: [*scale, *replicaStatus]
