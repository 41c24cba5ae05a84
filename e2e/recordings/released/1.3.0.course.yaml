id: cloud-101
title:
  en: Cloud computing
  ko: 클라우드 컴퓨팅
chapters:
  - use: why
  - use: services
    practice:
      - lesson/dns
    fix: []
  - id: week-5
    part: Our servers
    title: Week 5
    question: Where does the shop run?
    needs:
      - services
    misconceptions:
      - A ConfigMap starts a Pod.
    understand:
      - talk.yaml
    predict:
      - probe.yaml
    practice:
      - 실습.yaml
    optional:
      - experiment/access
files:
  talk.yaml: |
    id: talk
    title: { en: Servers and nodes, ko: 서버와 노드 }
    chapters:
      - title: Nodes
        start: { cluster: small }
        steps:
          - id: start
            kind: title
            text: Where does a Pod run?
            figure: { file: cover, alt: One node }
            prose: { en: Every Pod runs on a node., ko: 모든 Pod는 노드에서 실행됩니다. }
          - id: rack
            kind: figure
            text: Our rack
            figure: { file: { en: rack, ko: cover }, alt: A server }
          - id: count
            kind: question
            text: How many Pods does a new namespace have?
            prose: Nothing has been deployed yet.
            observe: { get: pods, cel: items.size() }
            options: [value: 0, value: 1]
            explanation: A namespace starts without Pods.
          - id: recap
            kind: recap
            text: Summary
            points: [A server is a node., A node runs Pods.]
            reading:
              - text: { en: Concepts, ko: 개념 }
                url: { en: 'https://kubernetes.io/docs/concepts/', ko: 'https://kubernetes.io/ko/docs/concepts/' }
    files:
      cover: |
        <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 16 9"><rect x="4" y="2" width="8" height="5"/></svg>
      rack: data:image/png;base64,iVBORw0KGgoAAAANSUhEUgAAACAAAAASCAYAAAA6yNxSAAAAQ0lEQVR4AeyTwQkAAAgCq/13LhfwVRCCkS8R5KiK53EBCQKNM9kIcb4SBHj9A8cETMAEJAgk3n0jxPlKEOD1D5x3AgMAAP//J4l8gwAAAAZJREFUAwArKxAl9I8sRgAAAABJRU5ErkJggg==
  probe.yaml: |
    id: probe
    question: Why does the shop restart?
    lead: The app needs 20 seconds before it can respond to its liveness probe.

    # These steps prepare the cluster.
    start:
      steps:
        - image: shop/web:v1
          description: start=20s

    # Each control changes a field of a file below. Its first value is the default.
    controls:
      - id: delay
        path: spec.containers[0].livenessProbe.initialDelaySeconds
        values: [0, 5, 30]

    action:
      label: Start the app
      steps:
        - apply: web.yaml
    duration: 45s

    picture:
      show: time
      subject: Pod/default/web
    measure: restarts

    goal:
      text: the app never restarts
      when: { atMost: 0 }
      solution: { delay: 30 }

    background: chapter-why/recap
    predict:
      values: { delay: 5 }
      lead: The probe now waits 5 seconds before its first check.
      text: Does the container still restart?
      options:
        - { id: none, text: Not anymore, when: { atMost: 0 } }
        - { id: some, text: It still does, when: { atLeast: 1 } }

    real: A real app's startup time varies, so a startup probe is safer than a fixed delay.

    files:
      web.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: web
        spec:
          containers:
          - name: web
            image: shop/web:v1
            ports:
            - containerPort: 80
            livenessProbe:
              initialDelaySeconds: 0
              periodSeconds: 3
              httpGet:
                path: /
                port: 80
  실습.yaml: |
    id: lab
    title: Our lab
    background: chapter-why/recap
    start: { cluster: small }
    tasks:
      - id: create
        text: Create the ConfigMap.
        question:
          text: How many Pods will start?
          observe: { get: pods, cel: items.size() }
          options: [{ value: 0, text: No Pod }, { value: 1, text: One Pod }]
        check: [get: configmap/a]
        solution: [run: kubectl create configmap a]
