id: logs-and-debug
title:
  en: Logs and kubectl debug
  ko: 로그와 kubectl debug
minutes: 5
domains: [cka/troubleshooting, ckad/observability]
causes: hidden
background: chapter-services/debug
about:
  en: Read the logs of a crashing container, and debug an image that has no shell.
  ko: 이벤트로 알 수 없으면 로그를 읽고, 이미지에 셸이 없으면 도구를 가져다 붙입니다.
start:
  steps:
    - run: kubectl create deployment db --image=postgres:17
    - run: kubectl run api --image=hashicorp/http-echo:1.0 -- -text=ok
    - run: kubectl expose pod api --port=80
    - run: kubectl run client --image=nicolaka/netshoot -- sleep infinity
    - wait: 15s
tasks:
  - id: logs
    text:
      en: The `db` Pod keeps crashing, and its events do not give the reason. Find the cause in the logs, and fix it so that PostgreSQL keeps running.
      ko: '`db`의 Pod가 계속 종료되는데 이벤트에는 이유가 없습니다. 로그에서 이유를 찾아 PostgreSQL이 계속 실행되게 하세요.'
    exam: true
    view: application
    panel: terminal
    hints:
      - en: '`kubectl logs deployment/db` prints what the program wrote. If the container has just restarted, `--previous` shows the previous run.'
        ko: '`kubectl logs deployment/db`는 프로그램이 출력한 내용을 보여 줍니다. 컨테이너가 방금 재시작되었다면 `--previous`로 직전 실행의 로그를 보세요.'
      - en: PostgreSQL needs an environment variable. Set it with `kubectl set env deployment/db NAME=VALUE`.
        ko: 환경 변수가 필요하다고 합니다. `kubectl set env deployment/db NAME=VALUE`로 지정하세요.
    check:
      - ready: deployment/db
        label:
          en: The `db` Pod is ready
          ko: '`db`의 Pod가 준비되었습니다'
      - get: deployment/db
        jsonpath: '{.spec.template.spec.containers[*].image} {.spec.template.spec.containers[*].command[*]}{.spec.template.spec.containers[*].args[*]}'
        same: true
        label:
          en: Its image and command are unchanged
          ko: 이미지와 명령이 그대로입니다
        found:
          en: It runs `${{ value }}`.
          ko: '`${{ value }}`입니다.'
    for: 5s
    solution:
      - run: kubectl set env deployment/db POSTGRES_PASSWORD=example
    after:
      en: Events report what Kubernetes did with a container. To learn why the program exited, read its logs, which contain what it wrote to stdout and stderr. A real password belongs in a Secret.
      ko: 이벤트에는 쿠버네티스가 컨테이너에 한 일만 남습니다. 프로그램이 왜 끝났는지는 stdout과 stderr에 쓴 내용, 즉 로그에만 있습니다. 실제 비밀번호는 Secret에 넣으세요.

  - id: debug
    text:
      en: The Service `api` refuses connections, and `kubectl exec api -- sh` fails because the image has no shell. Add a `busybox` container to the running Pod `api`, and run `netstat -tln` in that container.
      ko: Service `api`가 연결을 거부하는데, 이미지에 셸이 없어 `kubectl exec api -- sh`도 실패합니다. 실행 중인 Pod `api`에 `busybox` 컨테이너를 붙이고 그 안에서 `netstat -tln`을 실행하세요.
    exam: true
    inside: Pod/default/api
    hints:
      - en: You cannot add a regular container to a running Pod, but `kubectl debug` can add an ephemeral one.
        ko: 실행 중인 Pod의 컨테이너 목록은 바꿀 수 없지만, `kubectl debug`로 임시 컨테이너를 붙일 수 있습니다.
      - en: Run `kubectl debug api -it --image=busybox:1.36 -- netstat -tln`.
        ko: '`kubectl debug api -it --image=busybox:1.36 -- netstat -tln`을 실행하세요.'
    check:
      - get: pod/api
        cel: has(object.status.ephemeralContainerStatuses) && object.status.ephemeralContainerStatuses.exists(c, has(c.state.running) || (has(c.state.terminated) && c.state.terminated.exitCode == 0))
        label:
          en: An additional container has started in `api`
          ko: '`api`에서 추가한 컨테이너가 시작되었습니다'
        found:
          en: None has started, or its command failed.
          ko: 시작된 것이 없거나 명령이 실패했습니다.
      - get: pod/api
        same: true
        label:
          en: It is still the same Pod
          ko: Pod는 원래 것 그대로입니다
    solution:
      - run: kubectl debug api --image=busybox:1.36 -c tools -- netstat -tln
      - wait: 4s
      - run: kubectl logs api -c tools
    after:
      en: An ephemeral container uses its own image but shares the Pod's network, so `netstat -tln` lists the ports that `api` listens on. With `--target=api`, you would also see the processes in that container.
      ko: 임시 컨테이너는 파일은 자기 이미지의 것을, 네트워크는 Pod의 것을 씁니다. 그래서 그 안의 `netstat -tln`에 `api`의 포트가 나옵니다. `--target=api`를 붙이면 프로세스도 보입니다.

  - id: port
    text:
      en: Use the `netstat` output to make `curl api` work in the Pod `client`, without replacing the Pod `api`.
      ko: '`netstat`에서 본 것을 이용해, Pod `api`는 그대로 둔 채 Pod `client`에서 `curl api`가 성공하게 하세요.'
    view: application
    panel: terminal
    hints:
      - en: Compare the port in the LISTEN state with TargetPort in `kubectl describe service api`.
        ko: LISTEN 상태인 포트를 `kubectl describe service api`의 TargetPort와 비교하세요.
      - en: '`kubectl edit service api` opens the Service in the text editor vi. Press `i` and change `targetPort`. To save, press Esc and enter `:wq`.'
        ko: '`kubectl edit service api`를 실행하면 텍스트 편집기 vi가 열립니다. `i`를 눌러 `targetPort`를 고친 뒤, Esc를 누르고 `:wq`를 입력해 저장하세요.'
    check:
      - request: http://api
        from: client
        label:
          en: '`api` responds to `client` on port 80'
          ko: '`api`가 80번 포트에서 `client`에 응답합니다'
      - get: pod/api
        same: true
        label:
          en: It is still the same Pod
          ko: Pod는 원래 것 그대로입니다
    solution:
      - run: kubectl patch service api -p '{"spec":{"ports":[{"port":80,"targetPort":5678}]}}'
    after:
      en: The program listens on port 5678, which no manifest mentioned. You found the port by inspecting the running Pod. Restarting the Pod with another image would have destroyed the state that you wanted to see.
      ko: 프로그램은 어느 매니페스트에도 없는 5678번 포트에서 리슨하고 있었습니다. 다른 이미지로 재시작하면 살펴보려던 상태가 사라지므로, 실행 중인 Pod에서 직접 확인한 것입니다.
    result:
      show: service
      subject: Service/default/api
