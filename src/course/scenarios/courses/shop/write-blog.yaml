id: write-blog
title:
  en: 'Project: a blog'
  ko: '프로젝트: 블로그'
minutes: 35
domains: [ckad/design, ckad/configuration, ckad/networking]
background: chapter-ingress/dry-run
about:
  en: Write a blog and its database from a specification, one part at a time.
  ko: 요구 사항을 보고 블로그와 데이터베이스를 하나씩 작성합니다.
captions: state
project: blog
start:
  steps:
    - run: minikube addons enable ingress
    - wait: 20s
tasks:
  - id: wordpress
    text:
      en: The shop wants a blog, and you have written every kind of object that it needs. Start with a Deployment `blog` that runs `wordpress:7`. It is ready when `/readme.html` answers on port 80, so give it a readiness probe.
      ko: 쇼핑몰에 블로그를 만듭니다. 필요한 오브젝트는 모두 작성해 본 것들입니다. 먼저 `wordpress:7`을 실행하는 Deployment `blog`를 작성하세요. 80번 포트의 `/readme.html`이 응답하면 준비된 것이므로 readiness 프로브도 넣으세요.
    fullExample: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: news
      spec:
        selector:
          matchLabels:
            app: news
        template:
          metadata:
            labels:
              app: news
          spec:
            containers:
              - name: nginx
                image: nginx:1.27
                readinessProbe:
                  httpGet:
                    path: /index.html
                    port: 80
    files:
      blog/blog.yaml: ''
    view: application
    open: blog/blog.yaml
    visit: deployment/blog:80
    hints:
      - en: Your shop’s Deployment `web` has the same shape. To get one to start from, type `Deployment` in the empty file and press Tab.
        ko: 쇼핑몰의 Deployment `web`과 구조가 같습니다. 빈 파일에 `Deployment`를 입력하고 Tab을 누르면 기본 매니페스트가 채워집니다.
    check:
      - ready: deployment/blog
        jsonpath: '{.spec.template.spec.containers[*].image}'
        contains: wordpress
        label:
          en: The Deployment `blog` runs WordPress
          ko: Deployment `blog`가 WordPress를 실행합니다
        found:
          en: Its image is `${{ value }}`.
          ko: 이미지는 `${{ value }}`입니다.
      - get: deployment/blog
        cel: object.spec.template.spec.containers.exists(c, has(c.readinessProbe))
        label:
          en: It receives traffic only when ready
          ko: 준비된 뒤에만 요청을 받습니다
        found:
          en: It has no readiness probe.
          ko: readiness 프로브가 없습니다.
      - inFiles: [deployment/blog]
    within: 2m
    writes:
      blog/blog.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: blog
        spec:
          selector:
            matchLabels:
              app: blog
          template:
            metadata:
              labels:
                app: blog
            spec:
              containers:
                - name: wordpress
                  image: wordpress:7
                  readinessProbe:
                    httpGet:
                      path: /readme.html
                      port: 80
    solution:
      - run: kubectl apply -f blog/
    after:
      en: WordPress is running, and its page asks for a database. Before you add one, give the blog an address.
      ko: WordPress가 실행되었고, 페이지에는 데이터베이스가 필요하다고 나옵니다. 그 전에 블로그의 주소부터 만듭니다.

  - id: address
    text:
      en: Open the blog to visitors. Add a Service for port 80 of its Pods, and an Ingress that sends every path of `blog.example.com` to that Service. Write them below the Deployment, each after a `---` line.
      ko: 블로그를 외부에 공개하세요. Pod의 80번 포트로 연결되는 Service와, `blog.example.com`의 모든 경로를 그 Service로 보내는 Ingress를 Deployment 아래에 추가합니다. 새 오브젝트 앞에는 `---` 줄을 넣으세요.
    fullExample: |
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: news
      spec:
        selector:
          app: news
        ports:
          - port: 8080
            targetPort: 80
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata:
        name: news
      spec:
        rules:
          - host: news.example.com
            http:
              paths:
                - path: /
                  pathType: Prefix
                  backend:
                    service:
                      name: news
                      port:
                        number: 8080
    let:
      ip:
        get: service/ingress-nginx-controller
        namespace: ingress-nginx
        jsonpath: '{.spec.externalIPs[0]}'
    open: blog/blog.yaml
    visit: http://blog.example.com/
    hints:
      - en: Put `---` before each new object. The Service’s `selector` repeats the label of your Pods, and the Ingress repeats the Service’s name and `port`.
        ko: 새 오브젝트 앞에는 `---` 줄을 넣습니다. Service의 `selector`에는 Pod의 레이블을, Ingress에는 Service의 이름과 `port`를 적으세요.
    check:
      - request: http://${{ ip }}/readme.html
        host: blog.example.com
        label:
          en: '`blog.example.com` reaches WordPress'
          ko: '`blog.example.com`이 WordPress로 연결됩니다'
      - get: ingresses
        cel: |-
          ok && !items.exists(i, has(i.metadata.annotations) &&
            i.metadata.annotations.exists(key, i.metadata.annotations[key].contains('"ingressClassName"')))
        label:
          en: The Ingress names no class
          ko: Ingress의 클래스는 생략합니다
        found:
          en: '`ingressClassName` ties your file to one controller. Remove it, delete the Ingress, and apply again.'
          ko: '`ingressClassName`을 적으면 다른 컨트롤러에서는 쓸 수 없습니다. 이 줄을 지우고 Ingress를 삭제한 뒤 다시 적용하세요.'
      - inFiles: [deployment/blog, services, ingresses]
    writes:
      blog/blog.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: blog
        spec:
          selector:
            matchLabels:
              app: blog
          template:
            metadata:
              labels:
                app: blog
            spec:
              containers:
                - name: wordpress
                  image: wordpress:7
                  readinessProbe:
                    httpGet:
                      path: /readme.html
                      port: 80
        ---
        apiVersion: v1
        kind: Service
        metadata:
          name: blog
        spec:
          selector:
            app: blog
          ports:
            - port: 80
        ---
        apiVersion: networking.k8s.io/v1
        kind: Ingress
        metadata:
          name: blog
        spec:
          rules:
            - host: blog.example.com
              http:
                paths:
                  - path: /
                    pathType: Prefix
                    backend:
                      service:
                        name: blog
                        port:
                          number: 80
    solution:
      - run: kubectl apply -f blog/
    after:
      en: The same page now opens at `blog.example.com`, through your Ingress and your Service.
      ko: 이제 같은 페이지가 Ingress와 Service를 거쳐 `blog.example.com`에서 열립니다.

  - id: database
    text:
      en: Run `mariadb:12.3` as a Deployment `db`, behind a Service `db` on port 3306. Choose a `MARIADB_USER` other than `root`, and read `MARIADB_PASSWORD` from a Secret. Set `MARIADB_DATABASE` to `wordpress`, and `MARIADB_RANDOM_ROOT_PASSWORD` to `"1"`.
      ko: '`mariadb:12.3`을 Deployment `db`로 실행하고, 3306번 포트의 Service `db`를 붙이세요. 환경 변수 `MARIADB_USER`는 `root`가 아닌 이름으로 정하고, `MARIADB_PASSWORD`는 Secret에서 읽습니다. `MARIADB_DATABASE`는 `wordpress`, `MARIADB_RANDOM_ROOT_PASSWORD`는 `"1"`로 설정하세요.'
    fullExample: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: archive
      spec:
        selector:
          matchLabels:
            app: archive
        template:
          metadata:
            labels:
              app: archive
          spec:
            containers:
              - name: postgres
                image: postgres:17
                env:
                  - name: POSTGRES_USER
                    value: reader
                  - name: POSTGRES_PASSWORD
                    valueFrom:
                      secretKeyRef:
                        name: archive
                        key: token
      ---
      apiVersion: v1
      kind: Secret
      metadata:
        name: archive
      stringData:
        token: example123
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: archive
      spec:
        selector:
          app: archive
        ports:
          - port: 5432
    files:
      blog/db.yaml: ''
    open: blog/db.yaml
    hints:
      - en: You need three objects, as for your shop’s cart. Give the Pods another label than the blog’s. Values are strings, so `"1"` needs its quotes.
        ko: 쇼핑몰의 장바구니처럼 오브젝트 3개가 필요합니다. Pod의 레이블은 블로그와 다르게 정하세요. 값은 문자열이어야 하므로 `"1"`에는 따옴표가 필요합니다.
      - en: If the Pod crashes, `kubectl logs deployment/db` says why.
        ko: Pod가 계속 종료되면 `kubectl logs deployment/db` 명령으로 이유를 확인하세요.
    check:
      - run: kubectl get service/db endpoints/db --ignore-not-found -o jsonpath='port {.items[0].spec.ports[*].port}, ready {.items[1].subsets[?(@.addresses)].ports[*].port}' || true
        matches: port .*\b3306\b.*, ready .*\b3306\b
        label:
          en: A database answers at `db:3306`
          ko: '`db:3306`에서 데이터베이스가 응답합니다'
        found:
          en: No Service `db` leads to a ready Pod on this port.
          ko: 이 포트로 준비된 Pod에 연결되는 Service `db`가 없습니다.
      - get: pods
        cel: items.filter(p, !has(p.metadata.deletionTimestamp) && p.spec.containers.exists(c, c.image.contains('mariadb'))).size()
        equals: 1
        label:
          en: MariaDB runs in one Pod
          ko: MariaDB가 Pod 1개에서 실행됩니다
        found:
          en: It has ${{ value }}. Replicas would not share their data.
          ko: ${{ value }}개입니다. 레플리카끼리는 데이터를 공유하지 않습니다.
      - get: pods
        cel: |-
          items.exists(p, !has(p.metadata.deletionTimestamp) && p.spec.containers.exists(c, c.image.contains('mariadb') &&
            (has(c.envFrom) && c.envFrom.exists(e, has(e.secretRef)) ||
              has(c.env) && c.env.exists(e, has(e.valueFrom) && has(e.valueFrom.secretKeyRef)) ||
              has(p.spec.volumes) && p.spec.volumes.exists(v, has(v.secret)))))
        label:
          en: It reads the password from a Secret
          ko: 비밀번호를 Secret에서 읽습니다
        found:
          en: No MariaDB container uses a Secret.
          ko: Secret을 쓰는 MariaDB 컨테이너가 없습니다.
      - inFiles: [pods, deployments, statefulsets, services, secrets]
    within: 2m
    writes:
      blog/db.yaml: |
        # For practice only. Keep real passwords out of Git.
        apiVersion: v1
        kind: Secret
        metadata:
          name: db
        stringData:
          password: practice-only
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: db
        spec:
          selector:
            matchLabels:
              app: db
          template:
            metadata:
              labels:
                app: db
            spec:
              containers:
                - name: mariadb
                  image: mariadb:12.3
                  env:
                    - name: MARIADB_RANDOM_ROOT_PASSWORD
                      value: "1"
                    - name: MARIADB_DATABASE
                      value: wordpress
                    - name: MARIADB_USER
                      value: blog
                    - name: MARIADB_PASSWORD
                      valueFrom:
                        secretKeyRef:
                          name: db
                          key: password
        ---
        apiVersion: v1
        kind: Service
        metadata:
          name: db
        spec:
          selector:
            app: db
          ports:
            - port: 3306
    solution:
      - run: kubectl apply -f blog/
    after:
      en: 'The database is running, but no line leads to it from the blog yet. Its log shows that it is waiting for connections: `kubectl logs service/db`'
      ko: '데이터베이스가 실행되었지만 블로그에서 오는 선은 아직 없습니다. 연결을 기다리고 있는지 로그로 확인해 보세요: `kubectl logs service/db`'

  - id: blog
    text:
      en: Connect the blog to its database. Set `WORDPRESS_DB_HOST` to the name of the database’s Service, and `WORDPRESS_DB_USER` to the user that you chose. Read `WORDPRESS_DB_PASSWORD` from the same Secret.
      ko: 블로그를 데이터베이스에 연결하세요. 환경 변수 `WORDPRESS_DB_HOST`에는 데이터베이스의 Service 이름을, `WORDPRESS_DB_USER`에는 앞에서 정한 사용자를 적습니다. `WORDPRESS_DB_PASSWORD`는 같은 Secret에서 읽으세요.
    fullExample: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: news
      spec:
        selector:
          matchLabels:
            app: news
        template:
          metadata:
            labels:
              app: news
          spec:
            containers:
              - name: nginx
                image: nginx:1.27
                env:
                  - name: ARCHIVE_HOST
                    value: archive
                  - name: ARCHIVE_PASSWORD
                    valueFrom:
                      secretKeyRef:
                        name: archive
                        key: token
      ---
      apiVersion: v1
      kind: Secret
      metadata:
        name: archive
      stringData:
        token: example123
    open: blog/blog.yaml
    visit: http://blog.example.com/
    hints:
      - en: WordPress logs in to the database `wordpress`. Its user and password must be those in `db.yaml`.
        ko: WordPress는 `wordpress` 데이터베이스에 로그인합니다. 사용자와 비밀번호가 `db.yaml`에 적은 것과 같아야 합니다.
      - en: If a Pod crashes, read `kubectl logs deployment/NAME`. After you change the Secret, restart both Deployments with `kubectl rollout restart deployment NAME`.
        ko: Pod가 계속 종료되면 `kubectl logs deployment/NAME` 명령으로 로그를 읽으세요. Secret을 고친 뒤에는 `kubectl rollout restart deployment NAME` 명령으로 두 Deployment를 재시작하세요.
    check:
      - get: pods
        cel: |-
          [items.filter(p, !has(p.metadata.deletionTimestamp) && p.spec.containers.exists(c, c.image.matches('mariadb|wordpress')))].all(pods,
            pods.size() > 0 && pods.all(p, p.spec.containers.filter(c, c.image.matches('mariadb|wordpress')).all(c,
              (has(c.envFrom) && c.envFrom.exists(e, has(e.secretRef)) ||
                has(c.env) && c.env.exists(e, has(e.valueFrom) && has(e.valueFrom.secretKeyRef)) ||
                has(p.spec.volumes) && p.spec.volumes.exists(v, has(v.secret))) &&
              !(has(c.env) && c.env.exists(e, e.name.matches('(DB|MYSQL)(_ROOT)?_PASSWORD$') &&
                (has(e.value) && !e.value.contains('$(') || has(e.valueFrom) && !has(e.valueFrom.secretKeyRef)))))))
        label:
          en: Pods read the password from a Secret
          ko: 비밀번호를 Secret에서 읽습니다
        found:
          en: A container has it in plain text, or uses no Secret.
          ko: 비밀번호를 직접 적었거나 Secret을 쓰지 않는 컨테이너가 있습니다.
      # A name with dots could be outside the cluster, so the simulated WordPress trusts it.
      - run: kubectl exec deployment/blog -- sh -c 'cat "$WORDPRESS_DB_HOST_FILE" 2>/dev/null || echo "${WORDPRESS_DB_HOST:-mysql}"'
        matches: ^(db|([\w-]+\.)?db\.default(\.svc(\.cluster\.local\.?)?)?|[\w-]+-\d+\.db)(:3306)?\s*$
        label:
          en: The blog finds the database by name
          ko: 블로그가 데이터베이스를 이름으로 찾습니다
        found:
          en: Its host is `${{ value }}`, but the Service is `db`.
          ko: Service 이름은 `db`인데 호스트는 `${{ value }}`입니다.
      - request: deployment/blog:80/wp-admin/install.php
        contains: Install WordPress
        label:
          en: The blog logs in to it
          ko: 블로그가 데이터베이스에 로그인합니다
      - request: http://${{ ip }}/wp-admin/install.php
        host: blog.example.com
        contains: Install WordPress
        label:
          en: '`blog.example.com` opens the blog'
          ko: '`blog.example.com`으로 접속됩니다'
      - inFiles: [pods, deployments, statefulsets, services, ingresses, configmaps, secrets, pvc]
    within: 2m
    writes:
      blog/blog.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: blog
        spec:
          selector:
            matchLabels:
              app: blog
          template:
            metadata:
              labels:
                app: blog
            spec:
              containers:
                - name: wordpress
                  image: wordpress:7
                  env:
                    - name: WORDPRESS_DB_HOST
                      value: db
                    - name: WORDPRESS_DB_USER
                      value: blog
                    - name: WORDPRESS_DB_PASSWORD
                      valueFrom:
                        secretKeyRef:
                          name: db
                          key: password
                  readinessProbe:
                    httpGet:
                      path: /readme.html
                      port: 80
        ---
        apiVersion: v1
        kind: Service
        metadata:
          name: blog
        spec:
          selector:
            app: blog
          ports:
            - port: 80
        ---
        apiVersion: networking.k8s.io/v1
        kind: Ingress
        metadata:
          name: blog
        spec:
          rules:
            - host: blog.example.com
              http:
                paths:
                  - path: /
                    pathType: Prefix
                    backend:
                      service:
                        name: blog
                        port:
                          number: 80
    solution:
      - run: kubectl apply -f blog/
    after:
      en: You wrote a whole application from blank files, and it is waiting for its first author.
      ko: 빈 파일에서 애플리케이션 하나를 완성했습니다. 이제 첫 글을 쓸 차례입니다.

  - id: post
    text:
      en: In the Browser, name your blog and press **Install**. Then follow **Write a post**, and publish one.
      ko: 브라우저에서 블로그 이름을 정하고 **설치하기**를 누르세요. 이어서 **글쓰기**를 눌러 글을 하나 게시하세요.
    panel: browser
    visit: http://blog.example.com/
    check:
      - request: deployment/blog:80/wp-admin/install.php
        contains: already installed
        label:
          en: The blog is installed
          ko: 블로그가 설치되었습니다
        found:
          en: Its database is still empty.
          ko: 데이터베이스가 아직 비어 있습니다.
      - request: deployment/blog:80/?p=1
        cel: ok && output != ''
        label:
          en: It has a post
          ko: 글이 게시되었습니다
        found:
          en: Nothing is published yet.
          ko: 아직 게시된 글이 없습니다.
    solution:
      - run: curl -s -d weblog_title=Diary blog.example.com/wp-admin/install.php
      - run: curl -s -d post_title=Hello blog.example.com/wp-admin/post-new.php
    after:
      en: Your post went through the Ingress and WordPress to the database, which wrote it to its folder `/var/lib/mysql`.
      ko: 글은 Ingress와 WordPress를 거쳐 데이터베이스에 전달되었고, 데이터베이스의 `/var/lib/mysql` 폴더에 기록되었습니다.

  - id: lose
    text:
      en: 'Is your post safe there? Delete the database’s Pod, as an update or a failed node would: `kubectl delete pod ${{ pod }}`'
      ko: '그곳에 저장된 글은 안전할까요? 업데이트나 노드 장애가 일어난 것처럼 데이터베이스의 Pod를 삭제해 보세요: `kubectl delete pod ${{ pod }}`'
    let:
      pod:
        get: pods
        cel: items.filter(p, !has(p.metadata.deletionTimestamp) && p.spec.containers.exists(c, c.image.matches('mariadb|mysql')))[0].metadata.name
      # A StatefulSet gives the new Pod the same name.
      uid:
        get: pods
        cel: items.filter(p, !has(p.metadata.deletionTimestamp) && p.spec.containers.exists(c, c.image.matches('mariadb|mysql')))[0].metadata.uid
    panel: terminal
    visit: http://blog.example.com/
    check:
      - get: pods
        cel: '!items.exists(p, p.metadata.uid == vars.uid)'
        label:
          en: The database’s Pod is gone
          ko: 데이터베이스의 Pod가 삭제되었습니다
        found:
          en: It is still there.
          ko: 아직 남아 있습니다.
      - request: deployment/blog:80/wp-admin/install.php
        spoiler: true
        label:
          en: The blog has a database again
          ko: 블로그가 데이터베이스에 다시 연결됩니다
        found:
          en: Wait for the new Pod. If none appears, apply your files again.
          ko: 새 Pod가 뜰 때까지 기다리세요. 생기지 않으면 파일을 다시 적용하세요.
    solution:
      - run: kubectl delete pod ${{ pod }} --ignore-not-found --wait=false
    after:
      en: Your post is gone, and WordPress asks to be installed again, because `/var/lib/mysql` was deleted with the Pod. Only a database with a claim for storage at that path keeps its posts, as the chapter on storage explains. Now press **Download my files**. The next article takes them to a real cluster.
      ko: 글이 사라지고 WordPress의 설치 화면이 다시 나왔습니다. 글이 저장된 `/var/lib/mysql` 폴더가 Pod와 함께 삭제되었기 때문입니다. 이 폴더를 Pod 밖의 저장 공간(PVC)에 둔 경우에만 글이 남으며, 그 방법은 스토리지 장에서 배웁니다. 이제 **내 파일 내려받기**를 누르세요. 이어지는 강의에서 이 파일을 실제 클러스터에 올립니다.
