delete-owner: new
no-scheduler: waits
wrong-kind: 'false'
job: 'false'
placed: 'true'
