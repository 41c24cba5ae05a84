wordpress:
  right:
    a probe of the port:
      edit: blog/blog.yaml
      replace: { "httpGet:\n              path: /readme.html": 'tcpSocket:' }
  wrong:
    no readiness probe: { edit: blog/blog.yaml, replace: { readinessProbe: livenessProbe } }
    another port: { edit: blog/blog.yaml, replace: { 'port: 80': 'port: 8080' } }
    another image: { edit: blog/blog.yaml, replace: { 'wordpress:7': 'nginx:1.27' } }
address:
  right:
    another port for the Service:
      edit: blog/blog.yaml
      replace: { '- port: 80': '- { port: 8080, targetPort: 80 }', 'number: 80': 'number: 8080' }
  wrong:
    one path: { edit: blog/blog.yaml, replace: { Prefix: Exact } }
    another host: { edit: blog/blog.yaml, replace: { blog.example: news.example } }
    a class:
      { edit: blog/blog.yaml, replace: { '  rules:': "  ingressClassName: nginx\n  rules:" } }
database:
  right:
    another user: { edit: blog/db.yaml, replace: { 'value: blog': 'value: writer' } }
  wrong:
    a database from a command:
      - { edit: blog/db.yaml, replace: { 'spec:': "spec:\n  replicas: 0" } }
      - kubectl run db -l app=db --image=mariadb:12.3 --env=MARIADB_USER=blog --env=MARIADB_PASSWORD=practice-only --env=MARIADB_DATABASE=wordpress --env=MARIADB_RANDOM_ROOT_PASSWORD=1
    no root password: { edit: blog/db.yaml, replace: { MARIADB_RANDOM_ROOT_PASSWORD: RANDOM } }
    another port: { edit: blog/db.yaml, replace: { 'port: 3306': 'port: 80' } }
    two replicas: { edit: blog/db.yaml, replace: { 'spec:': "spec:\n  replicas: 2" } }
    the password spelled out:
      edit: blog/db.yaml
      replace:
        "valueFrom:\n                secretKeyRef:\n                  name: db\n                  key: password": 'value: plain'
blog:
  right:
    a host with its port: { edit: blog/blog.yaml, replace: { 'value: db': 'value: db:3306' } }
    the full host name:
      { edit: blog/blog.yaml, replace: { 'value: db': 'value: db.default.svc.cluster.local' } }
  wrong:
    another name for the user: { edit: blog/blog.yaml, replace: { DB_USER: DB_USERNAME } }
    another name for the password: { edit: blog/blog.yaml, replace: { DB_PASSWORD: DB_PASS } }
    another name for the database:
      - edit: blog/blog.yaml
        replace: { 'env:': "env:\n            - { name: WORDPRESS_DB_DATABASE, value: blog }" }
      - "sed -i 's/value: wordpress/value: blog/' blog/db.yaml && kubectl apply -f blog/"
    a URL: { edit: blog/blog.yaml, replace: { 'value: db': 'value: mysql://db:3306' } }
    a misspelled namespace: { edit: blog/blog.yaml, replace: { 'value: db': 'value: db.defualt' } }
    a space after the host: { edit: blog/blog.yaml, replace: { 'value: db': 'value: "db "' } }
    a Pod that has no name: { edit: blog/blog.yaml, replace: { 'value: db': 'value: db-0.db' } }
    a password as its hash:
      - "sed -i 's/MARIADB_PASSWORD/MARIADB_PASSWORD_HASH/' blog/db.yaml"
      # Otherwise the old Pod would go on accepting the password.
      - kubectl delete deployment db
      - wait: 5s
      - { edit: blog/blog.yaml, replace: {} }
    a password as its file: { edit: blog/blog.yaml, replace: { DB_PASSWORD: DB_PASSWORD_FILE } }
    a host outside: { edit: blog/blog.yaml, replace: { 'value: db': 'value: db.example.com' } }
    another user: { edit: blog/blog.yaml, replace: { 'value: blog': 'value: other' } }
    another database:
      - "sed -i 's/value: wordpress/value: blog/' blog/db.yaml"
      - { edit: blog/blog.yaml, replace: {} }
    the password spelled out:
      edit: blog/blog.yaml
      replace:
        WORDPRESS_DB_PASSWORD: "WORDPRESS_DB_PASSWORD\n              value: practice-only\n            - name: UNUSED"
    a file is gone: [{ edit: blog/blog.yaml, replace: {} }, rm blog/db.yaml]
post:
  right:
    a post without a title:
      - curl -s -d weblog_title= blog.example.com/wp-admin/install.php
      - curl -s -d content=Hello blog.example.com/wp-admin/post-new.php
  wrong:
    no post: curl -s -d weblog_title=Diary blog.example.com/wp-admin/install.php
lose:
  right:
    a restart: kubectl rollout restart deployment db
  wrong:
    the other Deployment: kubectl rollout restart deployment blog
    no new Pod: kubectl scale deployment db --replicas=0
