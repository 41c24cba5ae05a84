retries:
  observed: '3'
  right:
    another exit code:
      edit: import
      replace:
        exit 1: exit 3
  wrong:
    no retries:
      edit: import
      replace:
        'backoffLimit: 2': 'backoffLimit: 0'
    a Job that succeeds:
      edit: import
      replace:
        exit 1: exit 0

cron:
  right:
    a step of one, in a shell: kubectl create cronjob tick --image=busybox:1.36 --schedule='*/1 * * * *' -- sh -c date
  wrong:
    every hour: kubectl create cronjob tick --image=busybox:1.36 --schedule='1 * * * *' -- date
    another command: kubectl create cronjob tick --image=busybox:1.36 --schedule='* * * * *' -- true
