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
    a host outside: { edit: blog/blog.yaml, replace: { 'value: db': 'value: db.example.com' } }
    a database from a command:
      - { edit: blog/db.yaml, replace: { 'spec:': "spec:\n  replicas: 0" } }
      - kubectl run db -l app=db --image=mariadb:12.3 --env=MARIADB_USER=blog --env=MARIADB_PASSWORD=practice-only --env=MARIADB_DATABASE=wordpress --env=MARIADB_RANDOM_ROOT_PASSWORD=1
    another user: { edit: blog/blog.yaml, replace: { 'value: blog': 'value: other' } }
    another database: { edit: blog/db.yaml, replace: { 'value: wordpress': 'value: blog' } }
    no root password: { edit: blog/db.yaml, replace: { MARIADB_RANDOM_ROOT_PASSWORD: RANDOM } }
    another port: { edit: blog/db.yaml, replace: { 'port: 3306': 'port: 80' } }
    no readiness probe: { edit: blog/blog.yaml, replace: { readinessProbe: livenessProbe } }
    one path: { edit: blog/blog.yaml, replace: { Prefix: Exact } }
    the password spelled out:
      edit: blog/blog.yaml
      replace:
        WORDPRESS_DB_PASSWORD: "WORDPRESS_DB_PASSWORD\n              value: practice-only\n            - name: UNUSED"
    a file is gone: [{ edit: blog/db.yaml, replace: {} }, rm blog/db.yaml]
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
