id: cronjob
question:
  en: What if a CronJob is still running when its next run is due?
  ko: CronJob의 작업이 실행 주기보다 오래 걸리면 어떻게 될까요?
topic: pods
search:
  en:
    - what does concurrencyPolicy do
    - difference between Allow, Forbid and Replace
    - CronJob runs overlap
    - prevent a cron job from running twice at the same time
    - CronJob starts late
    - a scheduled Job takes longer than its interval
    - JobAlreadyActive
    - how does a CronJob work
  ko:
    - concurrencyPolicy가 뭔가요
    - Allow Forbid Replace 차이
    - 크론잡 실행이 겹쳐요
    - CronJob 중복 실행 방지
    - CronJob이 예정 시간보다 늦게 시작해요
    - 이전 Job이 실행 중인데 다음 Job이 시작돼요
    - 크론잡 동시 실행 정책
    - 배치 작업이 주기보다 오래 걸려요
    - CronJob은 어떻게 동작하나요
cases:
  - id: skipped
    question:
      en: Why did my CronJob skip a run?
      ko: CronJob이 왜 실행을 건너뛰었을까요?
    before: { policy: Forbid }
    values: { policy: Forbid, deadline: 15 }
    search:
      en:
        - what does startingDeadlineSeconds do
        - CronJob missed its schedule
        - CronJob skipped a run
      ko:
        - startingDeadlineSeconds가 뭔가요
        - 크론잡이 실행을 건너뛰어요
  - id: replaced
    question:
      en: Why is my CronJob’s Job deleted before it finishes?
      ko: CronJob의 Job이 왜 도중에 삭제될까요?
    values: { policy: Replace }
    search:
      en:
        - CronJob is killed before it finishes
      ko:
        - 크론잡이 도중에 종료돼요
lead:
  en: A report is scheduled every minute, but it can take longer than that.
  ko: 1분마다 보고서를 만드는데, 작업이 1분 넘게 걸리기도 합니다.
background: chapter-controllers/cronjob
controls:
  - id: policy
    path: spec.concurrencyPolicy
    values: [Allow, Forbid, Replace]
  - id: deadline
    path: spec.startingDeadlineSeconds
    values:
      - { name: none, label: { en: none, ko: 없음 }, absent: true }
      - 15
  - id: seconds
    sets: variable
    label: { en: Each Job takes, ko: 작업에 걸리는 시간 }
    values:
      - { name: slow, label: { en: 85 s, ko: 85초 }, to: 85 }
      - { name: fast, label: { en: 30 s, ko: 30초 }, to: 30 }
action:
  label: { en: Create the CronJob, ko: CronJob 만들기 }
  steps:
    - apply: report.yaml
duration: 200s
measure:
  check: { get: jobs, cel: size(items) }
  text: { en: 'Jobs: ${{ value }}', ko: 'Job ${{ value }}개' }
compare: { policy: Forbid }
picture:
  show: time
  subject: CronJob/default/report
sentences:
  - when: { note: runsOverlap }
    outcome: { en: Jobs overlap, ko: Job이 겹쳐서 실행됨 }
    tone: warning
    text:
      en: '**Allow, the default, starts each Job on time.** The previous Job keeps running, so both might work on the same data.'
      ko: '**기본값인 Allow는 Job을 매번 제시간에 시작합니다.** 이전 Job도 계속 실행되므로 둘이 같은 데이터를 건드릴 수 있습니다.'
  - when: { note: runReplaces }
    outcome: { en: No Job finishes, ko: 완료되는 Job 없음 }
    tone: bad
    text:
      en: '**Replace deletes the running Job and starts a new one.** Work that always takes longer than the interval never finishes.'
      ko: '**Replace는 실행 중인 Job을 삭제하고 새로 시작합니다.** 매번 주기보다 오래 걸리는 작업은 끝내 완료되지 않습니다.'
  - when: { note: runHeld, chosen: { deadline: 15 } }
    outcome: { en: A run is skipped, ko: 실행을 건너뜀 }
    tone: neutral
    text:
      en: '**A run that cannot start within 15 seconds is skipped.** The next Job starts at its scheduled time.'
      ko: '**15초 안에 시작하지 못한 실행은 건너뜁니다.** 다음 Job은 예정된 시각에 시작됩니다.'
  - when: { note: runHeld }
    outcome: { en: One Job at a time, ko: 한 번에 하나씩 실행 }
    tone: neutral
    text:
      en: '**Forbid starts no Job while the previous one is running.** Without a deadline, the latest missed run starts as soon as that Job ends.'
      ko: '**Forbid는 이전 Job이 실행 중이면 새 Job을 시작하지 않습니다.** 시작 기한이 없으면 그 Job이 끝나자마자 마지막으로 놓친 실행을 시작합니다.'
  - when: { note: runStarts }
    outcome: { en: 'On time, no overlap', ko: 겹치지 않고 제때 실행 }
    tone: good
    text:
      en: '**Each Job finishes before the next one is due.** All three policies then behave the same way.'
      ko: '**다음 실행 시각이 되기 전에 Job이 끝납니다.** 이럴 때는 세 정책이 똑같이 동작합니다.'
real:
  en: A CronJob occasionally creates two Jobs for one run, or none, so make the work safe to repeat.
  ko: 드물게 Job이 두 번 만들어지거나 아예 안 만들어지므로, 작업은 반복해도 안전해야 합니다.
source: https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/#concurrency-policy
files:
  report.yaml: |
    apiVersion: batch/v1
    kind: CronJob
    metadata:
      name: report
    spec:
      schedule: "* * * * *"
      concurrencyPolicy: Allow
      startingDeadlineSeconds: 15
      jobTemplate:
        spec:
          template:
            spec:
              restartPolicy: Never
              terminationGracePeriodSeconds: 2
              containers:
              - name: report
                image: busybox:1.36
                command: [sleep, "${{ seconds }}"]
