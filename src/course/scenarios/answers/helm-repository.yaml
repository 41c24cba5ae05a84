install:
  right:
    a pulled archive:
      - helm repo add example https://charts.example.com && helm pull example/nginx --version 1.0.0 && helm install web nginx-1.0.0.tgz --set replicaCount=2
  wrong:
    the newest version: helm install web nginx --repo https://charts.example.com --set replicaCount=2
    a guessed value: helm install web nginx --repo https://charts.example.com --version 1.0.0 --set replicas=2

upgrade:
  right:
    a range and the old values: helm upgrade web nginx --repo https://charts.example.com --version '~1.1'
  wrong:
    the newest version: helm upgrade web nginx --repo https://charts.example.com
    an upgrade that is undone: helm upgrade web nginx --repo https://charts.example.com --version 1.1.0 && sleep 5 && kubectl rollout undo deployment web-nginx
    only the image: helm upgrade web nginx --repo https://charts.example.com --version 1.0.0 --reuse-values --set image.tag=1.28.0

rollback:
  right:
    the previous revision: helm rollback web
    force it after a conflict:
      - helm upgrade web nginx --repo https://charts.example.com && sleep 5
      - kubectl rollout undo deployment web-nginx
      - '! helm rollback web 1'
      - helm rollback web $(helm history web | awk '/nginx-1.0.0/ {print $1}' | tail -1) --force-conflicts
  wrong:
    undo the Deployment: kubectl rollout undo deployment web-nginx
    a rollback that fails:
      - helm upgrade web nginx --repo https://charts.example.com && sleep 5
      - kubectl rollout undo deployment web-nginx
      - '! helm rollback web 1'
