daemonset:
  observed: '4'
  right:
    another image:
      edit: daemonset
      replace:
        busybox:1.36: ubuntu:20.04
  wrong:
    a Deployment of four: kubectl create deployment node-agent --image=nginx:1.27 --replicas=4

statefulset:
  right:
    larger volumes:
      edit: statefulset
      replace:
        1Gi: 2Gi
  wrong:
    a Deployment: kubectl create deployment db --image=nginx:1.27 --replicas=3

job:
  right:
    shorter work:
      edit: job
      replace:
        sleep 3: sleep 1
  wrong:
    a Job of one Pod: kubectl create job report --image=busybox:1.36 -- true
