id: first-way-in
title:
  en: Expose the shop with a LoadBalancer
  ko: LoadBalancer로 외부에 노출하기
minutes: 3
domains:
  - kcna/fundamentals
captions: state
background: chapter-ingress/load-balancer
about:
  en: Open the shop in a browser.
  ko: 브라우저로 쇼핑몰을 열어 봅니다.
start:
  steps:
    - apply: page
    - apply: web
    - apply: service
    - apply: db
    - wait: 12s
tasks:
  - id: open
    text:
      en: With Docker, you publish a port with `-p`. A Service of type **ClusterIP** works only inside the cluster. The type **LoadBalancer** adds an external address. On line 6, change `ClusterIP` to `LoadBalancer`, and press **Apply**.
      ko: Docker에서는 `-p`로 포트를 공개합니다. Service는 타입이 **ClusterIP**이면 클러스터 안에서만 접속되고, **LoadBalancer**이면 외부용 주소도 받습니다. 6번째 줄의 `ClusterIP`를 `LoadBalancer`로 고치고 **적용**을 누르세요.
    line: 6
    let:
      ip:
        get: service/web
        jsonpath: '{.status.loadBalancer.ingress[0].ip}'
    view: application
    open: service
    check:
      - get: service/web
        jsonpath: '{.spec.type}'
        equals: LoadBalancer
        label:
          en: The type is `LoadBalancer`
          ko: 타입이 `LoadBalancer`입니다
      - request: http://${{ ip }}/
        label:
          en: The shop is reachable from outside
          ko: 외부에서 쇼핑몰에 접속됩니다
    solution:
      - run: kubectl patch service web -p '{"spec":{"type":"LoadBalancer"}}'
    after:
      en: The Service got the external address `${{ ip }}`. In the cloud, your provider assigns this address. The database stays private.
      ko: Service가 받은 외부 주소는 `${{ ip }}`입니다. 클라우드에서는 클라우드 업체가 이 주소를 내줍니다. 데이터베이스는 여전히 공개되지 않습니다.

  - id: visit
    text:
      en: Be the first customer. The diagram’s **Browser** already has the address. Press the arrow in its address bar, and follow the dot.
      ko: 첫 손님이 되어 봅시다. 구성도 옆 **브라우저**에 주소가 입력되어 있습니다. 주소창의 화살표를 누르고 움직이는 점을 따라가 보세요.
    check:
      - sent: '^(curl|POST network) '
        response: ^2
        contains: ${{ ip }}
        label:
          en: You have sent a request to `${{ ip }}`
          ko: '`${{ ip }}` 주소로 요청을 보냈습니다'
        found:
          en: No request has been sent to this address yet.
          ko: 이 주소로는 아직 보내지 않았습니다.
    solution:
      - run: curl -s ${{ ip }}
    after:
      en: The dot goes through the Service to one Pod and brings your page back. Now press **Send requests** to send 20 requests per second, spread across the three Pods.
      ko: 점이 Service를 거쳐 Pod 하나에 갔다가 페이지를 가지고 돌아옵니다. 이제 **요청 보내기**를 눌러 보세요. 초당 20번 보내는 요청을 Pod 3개가 나누어 받습니다.
files:
  service: |
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      type: ClusterIP
      selector:
        app: web
      ports:
        - port: 80
          targetPort: 80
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
