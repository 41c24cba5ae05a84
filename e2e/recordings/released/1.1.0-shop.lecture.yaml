id: lecture-my8p6i9u
title: My lecture, Dec 29
language: en
chapters:
  - title: Part 1
    start: { cluster: default, seed: 5 }
    steps:
      - id: slide-1
        kind: tour
        text: 'The controller manager reports the status of `default/db`: 1/1 ready.'
        do:
          - apply: db
            at: 5s +3.34ms/1
          - apply: web
            at: 5.00618s +2.76ms
          - run: kubectl get pods -o wide
            at: 65.01294s
        at: 65.01478s
      - id: slide-2
        kind: tour
        select: Pod/default/web-79dcbcbf-qp8pf
        text: '**kube-apiserver on cp-2 sends the write for `default/web-79dcbcbf-g974j` to etcd.** The write takes effect once a majority of members have stored it.'
        command: kubectl delete pod web-79dcbcbf-g974j
        do:
          - run: kubectl delete pod web-79dcbcbf-g974j
            at: 65.014782s +2.84ms +3.63ms +988.208ms
          - run: kubectl get pods -o wide
            at: 86.00946s
        at: 86.0113s
      - id: slide-3
        kind: tour
        select: Pod/default/web-57cb57466d-49m8x
        hop: answer
        text: "**The container's output reaches kubectl.** The API server forwarded the command to the kubelet."
        command: kubectl exec db-dd4fdc87c-pjgxb -- pg_isready
        do:
          - run: kubectl get pod web-79dcbcbf-g974j
            mayFail: true
            at: 86.011302s
          - run: kubectl set image deploy/web nginx=nginx:1.28
            at: 86.013142s +1.84ms
          - run: kubectl rollout status deploy/web
            at: 86.017822s +2.76ms +2.5ms +6.720412s
          - run: kubectl get pods -o wide
            at: 112.743494s
          - run: kubectl label pod web-57cb57466d-49m8x role=kept
            at: 112.745334s +1.84ms
          - run: kubectl delete pod web-57cb57466d-n6qzz
            mayFail: true
            at: 112.750014s
          - run: kubectl delete pod web-57cb57466d-n6qjc db-dd4fdc87c-wdwgg
            at: 112.751854s +2.84ms +4.63ms +3.5ms/1 +248.556ms +0ms
          - run: kubectl get pods -o wide
            at: 143.01368s
          - run: kubectl exec db-dd4fdc87c-pjgxb -- pg_isready
            at: 143.01552s +1.84ms
        at: 143.018709s
      - id: slide-4
        kind: tour
        view: controlplane
        text: "**The container's output reaches kubectl.** The API server forwarded the command to the kubelet."
        command: kubectl exec web-57cb57466d-49m8x -- curl -sI 10.107.92.240
        do:
          - run: "kubectl get deploy web -o yaml | sed 's/replicas: 3/replicas: 4/' | kubectl replace -f -"
            at: 143.018711s +1.84ms
          - run: kubectl expose deploy web --port 80 --type NodePort
            at: 143.023391s +2.76ms
          - run: kubectl get svc web
            at: 163.030151s
          - run: kubectl exec web-57cb57466d-49m8x -- curl -sI 10.107.92.240
            at: 163.031991s +1.84ms
        at: 163.036245s
files:
  db: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {}
      name: db
      namespace: default
    spec:
      selector:
        matchLabels:
          app: db
      template:
        metadata:
          labels:
            app: db
        spec:
          containers:
            - env:
                - name: POSTGRES_PASSWORD
                  value: example
              image: postgres
              name: postgres
              readinessProbe:
                exec:
                  command:
                    - pg_isready
              volumeMounts:
                - mountPath: /var/lib/postgresql/data
                  name: data
          volumes:
            - emptyDir: {}
              name: data
  web: |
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
              name: nginx
              readinessProbe:
                httpGet:
                  port: 80
