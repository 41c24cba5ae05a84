id: init-and-sidecar
title:
  en: Init containers and sidecars
  ko: 초기화 컨테이너와 사이드카
minutes: 5
domains: [cka/workloads, ckad/design]
background: more-controllers/init
about:
  en: Run one helper container before the application starts, and another alongside it.
  ko: 어떤 보조 컨테이너는 애플리케이션보다 먼저 끝나야 하고, 어떤 것은 옆에서 실행되다 함께 끝나야 합니다.
start:
  steps:
    - apply: site
    - apply: report
    - wait: 10s
tasks:
  - id: init
    text:
      en: In the Pod `site`, the container `fetch` writes a page and exits, so it is restarted repeatedly. Make `fetch` run once, before `nginx` starts. Edit the file, but keep the command. Then press **Apply** and **Delete and create again**.
      ko: Pod `site`의 컨테이너 `fetch`는 페이지를 쓰고 끝나기 때문에 계속 재시작됩니다. `nginx`가 시작되기 전에 한 번만 실행되게 하세요. 명령은 그대로 두고 파일을 고친 뒤, **적용**과 **지우고 다시 만들기**를 누르세요.
    exam: true
    view: application
    show: time
    subject: Pod/default/site
    open: site
    hints:
      - en: Containers in the `initContainers` list run to completion one at a time, before those in `containers` start.
        ko: '`initContainers` 목록의 컨테이너는 `containers`보다 먼저, 하나씩 끝까지 실행됩니다.'
      - en: Change the line `containers:` to `initContainers:`, and add a new line `containers:` above `nginx`.
        ko: '`containers:` 줄을 `initContainers:`로 바꾸고, `nginx` 위에 `containers:` 줄을 새로 넣으세요.'
      - en: The containers of an existing Pod cannot be changed. After **Apply**, press **Delete and create again**.
        ko: 이미 있는 Pod의 컨테이너는 바꿀 수 없습니다. **적용**을 누른 뒤 **지우고 다시 만들기**를 누르세요.
    check:
      - ready: pod/site
        label:
          en: The Pod `site` is ready
          ko: Pod `site`가 준비되었습니다
      - get: pod/site
        jsonpath: '{.status.initContainerStatuses[?(@.name=="fetch")].state.terminated.reason}'
        equals: Completed
        label:
          en: '`fetch` finished before `nginx` started'
          ko: '`fetch`가 `nginx`보다 먼저 실행을 마쳤습니다'
        found:
          en: No init container `fetch` has completed.
          ko: 완료된 초기화 컨테이너 `fetch`가 없습니다.
      - run: kubectl exec site -c nginx -- grep -q Hello /usr/share/nginx/html/index.html
        label:
          en: '`nginx` has the page'
          ko: '`nginx`에 그 페이지가 있습니다'
        found:
          en: Its `index.html` does not say Hello.
          ko: '`index.html`에 Hello가 없습니다.'
    solution:
      - run: kubectl delete pod site --wait=false
      - wait: 8s
      - apply: site-with-init
    after:
      en: The Pod showed Init:0/1 until `fetch` had exited with code 0, and only then did `nginx` start. No request can arrive before the page exists. The containers share the page through a volume, a folder that both can see.
      ko: '`fetch`가 종료 코드 0으로 끝날 때까지 Pod는 Init:0/1이었고, 그 뒤에야 `nginx`가 시작되었습니다. 그래서 페이지가 없는 동안 요청을 받을 일이 없습니다. 페이지는 두 컨테이너가 함께 쓰는 폴더인 볼륨으로 전달되었습니다.'

  - id: sidecar
    text:
      en: 'The Job `report` never completes: `work` has finished, but `shipper` keeps following its log. Get the Job to complete without changing either command. `shipper` must still run alongside `work`.'
      ko: Job `report`가 완료되지 않습니다. `work`는 끝났지만 `shipper`가 계속 로그를 읽고 있기 때문입니다. 두 명령은 그대로 두고, `shipper`가 `work` 옆에서 실행되면서도 Job이 완료되게 하세요.
    exam: true
    let:
      pod:
        get: pods
        labels:
          job-name: report
    inside: Pod/default/${{ pod }}
    open: report
    hints:
      - en: 'A sidecar is an init container with `restartPolicy: Always`. The next container does not wait for it to finish.'
        ko: '사이드카는 `restartPolicy: Always`를 지정한 초기화 컨테이너입니다. 다음 컨테이너는 사이드카가 끝나기를 기다리지 않습니다.'
      - en: 'Move `shipper` to `initContainers`, and add `restartPolicy: Always` below its `image`. Then press **Apply** and **Delete and create again**.'
        ko: '`shipper`를 `initContainers`로 옮기고 `image` 아래에 `restartPolicy: Always`를 넣으세요. 그런 다음 **적용**과 **지우고 다시 만들기**를 누르세요.'
    check:
      - ready: job/report
        label:
          en: The Job `report` is complete
          ko: Job `report`가 완료되었습니다
      - get: job/report
        jsonpath: '{.spec.template.spec..command[*]}'
        matches: ^(sh -c trap "exit 0" TERM; tail -F /logs/out & wait sh -c date > /logs/out; sleep 5|sh -c date > /logs/out; sleep 5 sh -c trap "exit 0" TERM; tail -F /logs/out & wait)$
        label:
          en: It has both containers, with their original commands
          ko: 두 컨테이너와 명령이 그대로 있습니다
        found:
          en: The commands are `${{ value }}`.
          ko: 명령은 `${{ value }}`입니다.
    solution:
      - run: kubectl delete job report
      - apply: report-with-sidecar
    after:
      en: A sidecar starts before the main containers and is stopped after them. Only the main containers determine when the Pod is finished. A plain init container would have kept `work` from ever starting.
      ko: 사이드카는 메인 컨테이너보다 먼저 시작되고 나중에 중지되며, Pod가 끝났는지는 메인 컨테이너만 보고 정합니다. 보통의 초기화 컨테이너였다면 `work`는 시작도 못 했을 것입니다.
    result:
      show: time
      subject: Job/default/report
files:
  site: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: site
    spec:
      containers:
        - name: fetch
          image: busybox:1.36
          command: [sh, -c, 'sleep 3; echo Hello > /page/index.html']
          volumeMounts:
            - name: page
              mountPath: /page
        - name: nginx
          image: nginx:1.27
          volumeMounts:
            - name: page
              mountPath: /usr/share/nginx/html
      volumes:
        - name: page
          emptyDir: {}
  site-with-init: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: site
    spec:
      initContainers:
        - name: fetch
          image: busybox:1.36
          command: [sh, -c, 'sleep 3; echo Hello > /page/index.html']
          volumeMounts:
            - name: page
              mountPath: /page
      containers:
        - name: nginx
          image: nginx:1.27
          volumeMounts:
            - name: page
              mountPath: /usr/share/nginx/html
      volumes:
        - name: page
          emptyDir: {}
  report: |
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: report
    spec:
      template:
        spec:
          restartPolicy: Never
          terminationGracePeriodSeconds: 2
          containers:
            - name: shipper
              image: busybox:1.36
              command: [sh, -c, 'trap "exit 0" TERM; tail -F /logs/out & wait']
              volumeMounts:
                - name: logs
                  mountPath: /logs
            - name: work
              image: busybox:1.36
              command: [sh, -c, 'date > /logs/out; sleep 5']
              volumeMounts:
                - name: logs
                  mountPath: /logs
          volumes:
            - name: logs
              emptyDir: {}
  report-with-sidecar: |
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: report
    spec:
      template:
        spec:
          restartPolicy: Never
          terminationGracePeriodSeconds: 2
          initContainers:
            - name: shipper
              image: busybox:1.36
              restartPolicy: Always
              command: [sh, -c, 'trap "exit 0" TERM; tail -F /logs/out & wait']
              volumeMounts:
                - name: logs
                  mountPath: /logs
          containers:
            - name: work
              image: busybox:1.36
              command: [sh, -c, 'date > /logs/out; sleep 5']
              volumeMounts:
                - name: logs
                  mountPath: /logs
          volumes:
            - name: logs
              emptyDir: {}
