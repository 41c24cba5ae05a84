id: lecture-my7z42fr
title: Week 2
language: en
chapters:
  - title: Part 1
    start: { cluster: mixed, seed: 1 }
    steps:
      - id: slide-1
        kind: tour
        text: 'Now: 6 of 6 nodes are Ready. Pods: 3 Running.'
        notes: Ask where the Pods run.
        do:
          - apply: web
            at: 6s +1.34ms
          - apply: web-2
            at: 6.00368s +2.13ms
          - run: kubectl create configmap app --from-env-file=app.env
            files:
              app.env: app-env
            at: 27.620156s
          - run: kubectl get pod missing
            mayFail: true
            at: 27.726247s
          - request: GET /api/v1/namespaces/default/services/web
            headers: {}
            at: 27.888134s
          - request: PATCH /api/v1/namespaces/default/services/web
            query: { fieldManager: kubectl-edit, fieldValidation: Strict }
            headers: { content-type: application/strategic-merge-patch+json, accept: application/json }
            body: { spec: { sessionAffinity: ClientIP } }
            at: 29.926669s
        at: 55.046363s
      - id: slide-2
        kind: scene
        scene: rollout
        beat: last
        select: Deployment/default/web
        text: '**Pod web…962z2 is starting with `nginx:1.28`.** The next old Pod is removed only after a new one is ready.'
        do:
          - run: kubectl set image deploy/web *=nginx:1.28
            at: 55.046365s +1.34ms
        at: 57.050045s
      - id: slide-3
        kind: tour
        view: application
        show: matrix
        text: '**Which Pods can connect to each other?**'
        at: 97.050047s
      - id: slide-4
        kind: tour
        text: 'Now: 7 of 7 nodes are Ready. Pods: 3 Running.'
        do:
          - command: { do: addWorker, node: { name: worker-4 } }
            at: 97.050049s
          - request: GET /api/v1/nodes/worker-4
            at: 98.050049s
        at: 128.051389s
files:
  web: |
    apiVersion: v1
    kind: Service
    metadata:
      annotations: {}
      name: web
      namespace: default
    spec:
      ports:
        - port: 80
          targetPort: 80
      selector:
        app: web
  web-2: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {}
      name: web
      namespace: default
    spec:
      replicas: 3
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
            - image: nginx:1.27
              name: web
              ports:
                - containerPort: 80
              readinessProbe:
                httpGet:
                  path: /
                  port: 80
  app-env: |
    greeting=안녕
