id: ubuntu
question:
  en: Why does my Ubuntu Pod keep restarting?
  ko: Ubuntu Pod는 왜 계속 재시작될까요?
topic: pods
background: chapter-pods/restart
search:
  en:
    - my container keeps restarting
    - my Pod keeps restarting
    - container exits immediately with code 0
    - Pod shows Completed and then restarts
    - busybox or alpine Pod exits right away with no logs
    - kubectl run starts a container that stops immediately
    - the restart count keeps going up
    - my container will not stay up
  ko:
    - Pod가 계속 재시작돼요
    - Pod가 자꾸 죽어요
    - 우분투 컨테이너가 바로 종료돼요
    - Completed였다가 다시 시작돼요
    - busybox가 로그도 없이 바로 꺼져요
    - 재시작 횟수가 계속 늘어요
    - 컨테이너가 시작하자마자 죽어요
cases:
  - id: crash-loop
    question:
      en: Why is my Pod in CrashLoopBackOff?
      ko: Pod가 왜 CrashLoopBackOff 상태일까요?
    lead:
      en: The same container runs a command that keeps going, and then one that exits with an error.
      ko: 같은 컨테이너에서 끝나지 않는 명령과 오류로 끝나는 명령을 각각 실행해 봅니다.
    before: { command: sleep }
    values: { command: error }
    search:
      en:
        - what does CrashLoopBackOff mean
        - Back-off restarting failed container
        - container crashes with exit code 1
        - why does the wait between restarts get longer
      ko:
        - CrashLoopBackOff가 뭔가요
        - Pod가 CrashLoopBackOff 상태예요
        - 종료 코드 1로 죽어요
        - 재시작 간격이 점점 길어져요
  - id: restart-policy
    question:
      en: What does restartPolicy change?
      ko: restartPolicy에 따라 무엇이 달라질까요?
    values: { policy: OnFailure }
    search:
      en:
        - difference between restartPolicy Always, OnFailure and Never
      ko:
        - restartPolicy Always OnFailure Never 차이
        - 재시작 정책
  - id: keep-running
    question:
      en: How do I keep a container running?
      ko: 컨테이너를 계속 실행해 두려면 어떻게 할까요?
    values: { command: sleep }
    search:
      en:
        - why use sleep infinity as the command
      ko:
        - 컨테이너를 계속 실행해 두려면
lead:
  en: The `ubuntu` image has no server. Unless you give it a command, it runs `bash`.
  ko: '`ubuntu` 이미지에는 서버가 없습니다. 명령을 지정하지 않으면 `bash`를 실행합니다.'
controls:
  - id: policy
    path: spec.restartPolicy
    values: [Always, OnFailure, Never]
  - id: command
    path: spec.containers[0].command
    values:
      - { name: none, label: { en: not set, ko: 없음 }, absent: true }
      - { name: error, label: exit 1, to: [sh, -c, sleep 3; exit 1] }
      - { name: sleep, label: sleep infinity, to: [sleep, infinity] }
action:
  label: { en: Create the Pod, ko: Pod 만들기 }
  steps:
    - apply: ubuntu.yaml
duration: 70s
measure: restarts
goal:
  text: { en: the container keeps running, ko: 컨테이너가 계속 실행됨 }
  when: { atMost: 0, check: { ready: pod/ubuntu } }
  solution: { command: sleep }
predict:
  values: { policy: Never }
  lead:
    en: We tell Kubernetes never to restart the container.
    ko: 컨테이너를 재시작하지 않도록 설정합니다.
  text:
    en: What does the container do now?
    ko: 이제 컨테이너는 어떻게 될까요?
  options:
    - id: runs
      text: { en: It keeps running, ko: 계속 실행됨 }
      when: { note: keepsRunning }
    - id: stops
      text: { en: It exits and stays stopped, ko: 끝난 채로 남음 }
      when: { note: staysStopped }
    - id: restarts
      text: { en: It still restarts, ko: 여전히 재시작됨 }
      when: { atLeast: 1 }
picture:
  show: time
  subject: Pod/default/ubuntu
sentences:
  - when: { note: finishes }
    text:
      en: '**Nothing crashed: `bash` has no input, so it exits.** `Always` restarts even a successful container, and CrashLoopBackOff is the wait in between.'
      ko: '**오류가 아니라, 입력이 없어 `bash`가 끝난 것입니다.** `Always`는 정상 종료해도 재시작하며, 그 사이의 대기 상태가 CrashLoopBackOff입니다.'
  - when: { note: crashes, atLeast: 1 }
    text:
      en: '**The command fails every time, so the waits get longer.** Run `kubectl logs --previous` to see what a crashed container printed.'
      ko: '**명령이 매번 실패해서 대기 시간이 점점 길어집니다.** 종료된 컨테이너의 출력은 `kubectl logs --previous`로 확인하세요.'
  - when: { note: [crashes, staysStopped] }
    outcome:
      en: Failed, not restarted
      ko: 실패, 재시작 없음
    tone: bad
    text:
      en: '**The Pod fails and stays that way.** `Never` stops the restarts, but it does not fix their cause.'
      ko: '**Pod가 실패한 채로 남습니다.** `Never`는 재시작만 막을 뿐 원인을 해결하지 않습니다.'
  - when: { note: staysStopped }
    outcome:
      en: Completed, not running
      ko: 완료, 실행 중 아님
    tone: warning
    text:
      en: '**The restarts are gone, but nothing is running.** That suits a one-time task. To stay up, a container needs a process that does not exit.'
      ko: '**재시작은 없어졌지만 실행 중인 것도 없습니다.** 일회성 작업에 맞는 설정입니다. 계속 실행하려면 끝나지 않는 프로세스가 필요합니다.'
  - when: { note: keepsRunning }
    text:
      en: '**A container runs as long as its main process does.** `sleep infinity` never exits, so you can open a shell with `kubectl exec`.'
      ko: '**컨테이너는 메인 프로세스가 실행되는 동안 유지됩니다.** `sleep infinity`는 끝나지 않으므로 `kubectl exec`로 셸을 열 수 있습니다.'
real:
  en: The kubelet can be configured to wait less than the default maximum of five minutes between restarts.
  ko: kubelet 설정으로 재시작 대기 시간의 상한을 기본값인 5분보다 줄일 수 있습니다.
source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#container-restarts
files:
  ubuntu.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: ubuntu
    spec:
      restartPolicy: Always
      containers:
      - name: ubuntu
        image: ubuntu:24.04
        command: ["sleep", "infinity"]
