id: first-repair
title:
  en: The shop is down
  ko: 쇼핑몰이 열리지 않을 때
minutes: 4
domains:
  - kcna/fundamentals
captions: state
background: chapter-services/ports
about:
  en: Find out where a request fails, and fix it.
  ko: 요청이 끊기는 곳을 찾아 한 줄을 고칩니다.
start:
  steps:
    - apply: page
    - apply: web
    - apply: service
    - apply: db
    - wait: 14s
tasks:
  - id: follow
    text:
      en: A colleague changed something, and customers are complaining even though all Pods are running. The diagram hides its details for now. To see the problem, press the arrow in the Browser and read the response.
      ko: 동료가 무언가를 바꾼 뒤로 접속이 안 된다는 문의가 들어옵니다. Pod는 모두 실행 중이고, 구성도의 세부 내용은 잠시 가려 두었습니다. 먼저 직접 확인해 봅시다. 브라우저의 화살표를 누르고 결과를 읽어 보세요.
    let:
      ip:
        get: service/web
        jsonpath: '{.status.loadBalancer.ingress[0].ip}'
    causes: hidden
    view: application
    open: service
    check:
      - sent: '^(curl|POST network) '
        response: ^(2|refused)
        contains: ${{ ip }}
        label:
          en: You have sent a request to `${{ ip }}`
          ko: '`${{ ip }}` 주소로 요청을 보냈습니다'
        found:
          en: No request has been sent to this address yet.
          ko: 이 주소로는 아직 보내지 않았습니다.
    solution:
      - run: curl -sS ${{ ip }}
        mayFail: true
    after:
      en: The connection is refused even though the Pods are green. The diagram now shows more than a customer sees. Look at the red `8080`. The Service sends requests to that port, but the Pods listen on another.
      ko: 연결이 거부됩니다. Pod가 초록색이어도 접속은 안 될 수 있습니다. 이제 구성도에 원인이 표시됩니다. 빨간 `8080`을 보세요. Service는 요청을 이 포트로 보내는데, Pod는 다른 포트에서 기다리고 있습니다.

  - id: fix
    text:
      en: A Service has two ports, like the two numbers in Docker’s `-p` option. Clients connect to `port`, and the container listens on **targetPort**. Get the shop working again.
      ko: Docker의 `-p`에 숫자가 둘이듯 Service에도 포트가 둘입니다. `port`는 접속하는 쪽이 쓰는 포트이고, **targetPort**는 컨테이너가 리슨하는 포트입니다. 쇼핑몰이 다시 열리도록 고치세요.
    open: service
    hints:
      - en: 'Compare the port at the end of the lines with the port on the Pods. Without a diagram, you would run: `kubectl describe service web`'
        ko: '선 끝의 포트와 Pod에 적힌 포트를 비교하세요. 구성도가 없을 때는 이렇게 확인합니다: `kubectl describe service web`'
      - en: 'nginx listens on port 80. Change `targetPort: 8080` on line 11, and press **Apply**.'
        ko: 'nginx는 80번 포트를 리슨합니다. 11번째 줄의 `targetPort: 8080`을 고치고 **적용**을 누르세요.'
    check:
      - request: http://${{ ip }}/
        contains: Now open
        label:
          en: The shop’s page opens from outside
          ko: 외부에서 쇼핑몰 페이지가 열립니다
        found:
          en: A different page is served.
          ko: 다른 페이지가 응답합니다.
    solution:
      - run: kubectl patch service web -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'
    visit: ${{ ip }}
    after:
      en: The shop is open again. Green Pods did not mean that customers could get in, so you followed a request to where it stopped. You have now run, updated, and fixed an app on Kubernetes. Next, find out what the cluster does when you press **Apply**.
      ko: 쇼핑몰이 다시 열렸습니다. Pod가 초록색인데도 접속이 안 되면 이렇게 요청이 끊기는 곳을 찾으면 됩니다. 이제 쿠버네티스에서 앱을 실행하고, 업데이트하고, 고쳐 보았습니다. 다음에는 **적용**을 누를 때 클러스터 안에서 무슨 일이 일어나는지 알아봅니다.
files:
  service: |
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      type: LoadBalancer
      selector:
        app: web
      ports:
        - port: 80
          targetPort: 8080
  page: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: page
    data:
      index.html: |
        Now open
  web: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 3
      selector:
        matchLabels:
          app: web
      template:
        metadata:
          labels:
            app: web
        spec:
          containers:
            - name: nginx
              image: nginx:1.27
              volumeMounts:
                - name: page
                  mountPath: /usr/share/nginx/html
          volumes:
            - name: page
              configMap:
                name: page
  db: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 1Gi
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
            - name: redis
              image: redis:7
              volumeMounts:
                - name: data
                  mountPath: /data
          volumes:
            - name: data
              persistentVolumeClaim:
                claimName: data
