look:
  right:
    read the file in a Pod: kubectl exec deploy/web -- cat /usr/share/nginx/html/index.html
  wrong:
    list the ConfigMaps: kubectl get configmaps
change:
  right:
    edit the file, and replace the Pods:
      - edit: page
        replace:
          Opening soon: <h1>Now open!</h1>
      - kubectl delete pods -l app=web --wait=false
  wrong:
    another file name:
      edit: page
      replace:
        index.html: home.html
        Opening soon: Now open
