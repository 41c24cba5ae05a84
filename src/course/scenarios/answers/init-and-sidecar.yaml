init:
  right:
    without the pause:
      - kubectl delete pod site --force
      - edit: site-with-init
        replace:
          'sleep 3; ': ''
  wrong:
    keep it alive:
      - kubectl delete pod site --force
      - edit: site
        replace:
          index.html: index.html; sleep infinity
    another volume path:
      - kubectl delete pod site --force
      - edit: site-with-init
        replace:
          /usr/share/nginx/html: /page

sidecar:
  right:
    another image:
      - kubectl delete job report
      - edit: report-with-sidecar
        replace:
          busybox:1.36: busybox:1.37
  wrong:
    a plain init container:
      - kubectl delete job report
      - edit: report-with-sidecar
        replace:
          'restartPolicy: Always': ''
    let it end:
      - kubectl delete job report
      - edit: report
        replace:
          tail -F /logs/out: sleep 1
