id: jobs
title:
  en: Jobs and CronJobs
  ko: Job과 CronJob
minutes: 5
domains: [ckad/design, cka/workloads]
background: chapter-controllers/job
about:
  en: See how a Job retries after a failure, then run a task on a schedule.
  ko: 실패한 Job이 재시도하는 과정을 보고, 작업을 일정에 따라 실행합니다.
start:
  steps:
    - run: kubectl create job hello --image=busybox:1.36 -- echo Hello
    - wait: 10s
tasks:
  - id: retries
    text:
      en: 'The Job `hello` needed only one Pod. The Job in the editor always fails and has `backoffLimit: 2`. Apply it and wait until it gives up.'
      ko: 'Job `hello`는 Pod 하나로 끝났습니다. 편집기의 Job은 항상 실패하며 `backoffLimit: 2`입니다. 적용하고 Job이 실패로 끝날 때까지 기다리세요.'
    view: application
    panel: terminal
    open: import
    question:
      text:
        en: How many Pods will it create?
        ko: Pod는 몇 개 만들어질까요?
      observe:
        get: job/import
        jsonpath: '{.status.failed}'
      options:
        - value: '1'
        - value: '2'
        - value: '3'
    check:
      - get: job/import
        jsonpath: '{.spec.backoffLimit}'
        equals: 2
        label:
          en: 'The Job `import` has `backoffLimit: 2`'
          ko: Job `import`의 `backoffLimit`이 2입니다
      - get: job/import
        jsonpath: '{.status.conditions[?(@.type=="Failed")].status}'
        label:
          en: It has given up
          ko: Job이 실패로 끝났습니다
        found:
          en: Not yet.
          ko: 아직 실패로 끝나지 않았습니다.
    within: 90s
    solution:
      - apply: import
    after:
      en: The limit counts retries after the first attempt. The two retries came after delays of 10 and 20 seconds. Failed Pods are kept so that you can read their logs.
      ko: 이 한도는 첫 시도 이후의 재시도 횟수이며, 재시도는 10초와 20초 뒤에 있었습니다. 실패한 Pod는 로그를 볼 수 있도록 남겨 둡니다.
    result:
      show: time
      subject: Job/default/import

  - id: cron
    text:
      en: In the terminal, use **kubectl create cronjob** to add a CronJob `tick` that runs `date` in `busybox:1.36` every minute, and wait for its first successful run.
      ko: 터미널에서 **kubectl create cronjob** 명령으로 매분 `busybox:1.36`에서 `date`를 실행하는 CronJob `tick`을 만들고 첫 실행이 성공할 때까지 기다리세요.
    exam: true
    show: time
    subject: CronJob/default/tick
    hints:
      - en: The command needs a name, `--image`, and `--schedule`. The schedule's five fields are minute, hour, day, month, and weekday.
        ko: '이름과 함께 `--image`, `--schedule` 옵션이 필요합니다. 일정의 다섯 필드는 분, 시, 일, 월, 요일입니다.'
      - en: "Quote the schedule, and put the program after `--`: `kubectl create cronjob tick --image=busybox:1.36 --schedule='* * * * *' -- date`"
        ko: "일정은 따옴표로 감싸고, 프로그램은 `--` 뒤에 적습니다: `kubectl create cronjob tick --image=busybox:1.36 --schedule='* * * * *' -- date`"
    check:
      - get: cronjob/tick
        jsonpath: '{.spec.schedule}'
        matches: ^((\*|0-59|0/1)(/1)?(\s+\*(/1)?){4}|@every (1m|60s))$
        label:
          en: The CronJob `tick` runs every minute
          ko: CronJob `tick`이 매분 실행됩니다
        found:
          en: Its schedule is `${{ value }}`.
          ko: 일정이 `${{ value }}`입니다.
      - get: cronjob/tick
        cel: object.spec.jobTemplate.spec.template.spec.containers.map(c, ([c.image] + c.?command.orValue([]) + c.?args.orValue([])).join(' '))[0]
        matches: (^|/)busybox:1\.36\S* .*\bdate\b
        label:
          en: It runs `date` in `busybox:1.36`
          ko: '`busybox:1.36`에서 `date`를 실행합니다'
        found:
          en: It has `${{ value }}`.
          ko: '`${{ value }}`입니다.'
      - get: cronjob/tick
        jsonpath: '{.status.lastSuccessfulTime}'
        label:
          en: A run has succeeded
          ko: 실행이 한 번 성공했습니다
        found:
          en: None so far.
          ko: 아직 성공한 실행이 없습니다.
    within: 90s
    solution:
      - run: kubectl create cronjob tick --image=busybox:1.36 --schedule='* * * * *' -- date
    after:
      en: At the start of the minute, the CronJob created a Job, and the Job created a Pod. By default, the last 3 successful Jobs are kept.
      ko: 매분 0초에 CronJob이 Job을 만들고 Job이 Pod를 만듭니다. 성공한 Job은 기본적으로 최근 3개까지 보관됩니다.
    result:
      show: time
      subject: CronJob/default/tick
files:
  import: |
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: import
    spec:
      backoffLimit: 2
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: import
              image: busybox:1.36
              command:
                - sh
                - -c
                - exit 1
