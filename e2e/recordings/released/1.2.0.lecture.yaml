id: lecture-my9ngjk4
title: My lecture, Dec 30
language: en
order:
  - title: Part 1
    steps:
      - slide-2
      - slide-1
      - slide-3
      - slide-4
      - slide-5
chapters:
  - title: Run 1
    start: { cluster: small, seed: 1 }
    recorded: { engine: de65e303ca0d }
    steps:
      - id: slide-1
        kind: tour
        view: application
        text: '**Creating Deployment `web`** Deployment `web` has 2 of 2 Pods ready.'
        command: kubectl create deployment web --image=shop/web:v1 --replicas=2
        output: { at: 36.00184s }
        do:
          - command: { do: describeImage, image: shop/web:v2, description: exit=3 }
            at: 6s
          - run: kubectl create deployment web --image=shop/web:v1 --replicas=2
            at: 21s
          - run: kubectl get deployment web
            at: 36.00184s
        at: 51.00268s
      - id: slide-2
        kind: scene
        scene: rollout
        beat: last
        select: Deployment/default/web
        text: '**Updating Deployment `web` to `shop/web:v2`** The rollout of web is stuck. The new Pods are not becoming ready. Old Pods still ready: 2.'
        command: kubectl set image deployment web web=shop/web:v2
        yaml: { at: 51.002682s }
        notes: 왜 멈췄을까요?
        do:
          - run: kubectl set image deployment web web=shop/web:v2
            at: 51.002682s +0.84ms
        at: 66.005362s
      - id: slide-3
        kind: title
        text: Week 4
      - id: slide-4
        kind: question
        view: application
        text: '**Which version responds?**'
        options:
          - value: A
            text: v2
          - value: B
            text: v1
        answer: B
        at: 66.005364s
      - id: slide-5
        kind: experiment
        experiment: week-4
        text: '**Why does the shop restart?**'
files:
  week-4: |
    id: week-4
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
