id: chapter-updates
title:
  en: Open during renovation
  ko: 공사 중에도 정상 영업
about:
  en: How probes, rolling updates, and a graceful shutdown keep an app available while its Pods are replaced.
  ko: Pod를 교체하는 동안에도 앱이 계속 응답하도록 프로브, 롤링 업데이트, 종료 과정을 살펴봅니다.
chapters:
  - title: { en: Probes, ko: 프로브 }
    start:
      steps:
        - { image: 'nginx:1.27', description: start=5s }
        - run: kubectl create deployment web --image=nginx:1.27
        - &service
          run: kubectl expose deployment web --port=80 --type=LoadBalancer
        - wait: 12s
        - &visitors { load: 203.0.113.10, perSecond: 5 }
        - wait: 3s
        - run: kubectl scale deployment web --replicas=2
        - wait: 1s
    steps:
      - id: start
        kind: title
        takes: 30s
        text:
          en: How do I update without downtime?
          ko: 중단 없이 업데이트하려면 어떻게 할까요?
        figure:
          file: { en: cover-en, ko: cover-ko }
          alt:
            en: Under an Open sign, a version 1 Pod leaves, two Pods serve visitors, and a version 2 Pod starts.
            ko: 영업 중 간판 아래에서 v1 Pod 하나는 종료 중이고, Pod 2개는 요청을 받고, v2 Pod 하나는 시작 중입니다.
        prose:
          en: Version 2 of the shop is finished, and the Open sign must stay up while we replace every Pod. The two question marks are where visitors can get lost. When is a new Pod ready for them, and when can an old one go?
          ko: 쇼핑몰의 새 버전이 나왔습니다. “영업 중” 간판을 내리지 않고 Pod를 모두 바꿔야 합니다. 그림의 물음표 2개가 고비입니다. 새 Pod에는 언제부터 요청을 보내고, 기존 Pod는 언제 종료해야 할까요?

      - id: running
        kind: question
        show: time
        subject: Deployment/default/web
        closeup: none
        takes: 90s
        do:
          - wait: 11s
        until: { ready: deployment/web }
        observe: { load: 203.0.113.10, cel: ok }
        text:
          en: The new Pod will be Running before its app has started. Does it get requests?
          ko: 새 Pod가 Running이 되면, 앱이 아직 시작 중이어도 요청이 갈까요?
        prose:
          en: The bar is the shop’s first Pod, and each dot is a visitor’s request. We have just added the Pod marked `new`, and its container is about to start. After that, the app needs five more seconds to open its port.
          ko: 그림의 막대는 쇼핑몰의 첫 Pod이고, 점은 방문자의 요청입니다. 둘째 줄은 방금 추가한 Pod로, 곧 컨테이너가 시작됩니다. 이 앱은 그 뒤로 5초가 더 지나야 포트를 엽니다.
        options:
          - { value: 'false', text: { en: 'Yes, and they fail', ko: 요청이 가서 실패함 } }
          - { value: 'true', text: { en: 'No, the Service waits', ko: Service가 기다려 줌 } }
        after:
          en: Running means only that the process has started.
          ko: Running은 프로세스가 시작되었다는 뜻일 뿐입니다.
        explanation:
          en: The new Pod’s first requests fail, because its port is still closed. A Service uses every Pod that is **ready**, and unless you supply a test, a Pod counts as ready as soon as it runs.
          ko: 새 Pod로 간 처음 몇 초의 요청은 포트가 닫혀 있어 실패했습니다. Service는 **준비된**(Ready) Pod에 요청을 보내는데, 검사 방법을 알려 주지 않으면 실행되자마자 준비된 것으로 칩니다.

      - id: readiness
        kind: tour
        show: time
        subject: Deployment/default/web
        closeup: none
        lane: readiness
        yaml: { of: patch }
        do:
          - stopLoad: true
          - run: kubectl scale deployment web --replicas=1
          - run: |
              kubectl patch deployment web -p 'spec: {template: {spec: {containers: [{name: nginx,
                readinessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 2}}]}}}'
          - wait: 14s
          - *visitors
          - wait: 3s
          - run: kubectl scale deployment web --replicas=2
          - wait: 10s
        within: 1s
        until: { load: 203.0.113.10 }
        text:
          en: '**A readiness probe holds back traffic.** The Pod gets requests only after it passes this health check.'
          ko: '**readiness 프로브를 통과해야 요청을 받습니다.** 앱이 준비되었는지 확인하는 헬스 체크입니다.'
        prose:
          en: We try again with a **readiness probe**, a health check that the kubelet runs. Ours requests the front page every two seconds. While that fails, the new Pod’s bar is striped and gets no dots. The first Pod serves everyone, and no request is lost.
          ko: 이번에는 **readiness 프로브**(준비성 프로브)를 넣어 kubelet이 2초마다 첫 페이지를 요청하게 했습니다. 검사가 실패하는 빗금 구간에는 점이 없습니다. 그동안 첫 Pod가 요청을 도맡아 하나도 실패하지 않습니다.

      - id: not-ready
        kind: scene
        scene: probe
        beat: out
        let:
          pod: { get: pods, labels: { app: web }, jsonpath: '{.items[0].metadata.name}' }
        do:
          - stopLoad: true
          - wait: 5s
          - run: kubectl exec ${{ pod }} -- rm /usr/share/nginx/html/index.html
          - wait: 10s
        until: { run: 'kubectl get pod ${{ pod }}', matches: '0/1 +Running +0 ' }
        text:
          en: '**Running, but not ready: 0/1.** The Service skips a Pod whose readiness probe fails.'
          ko: '**Running인데 READY는 0/1입니다.** readiness 프로브가 실패한 Pod는 Service에서 빠집니다.'
        prose:
          en: The probe keeps checking for as long as the container runs. We delete one Pod’s front page, and the failures pile up. Once there are three or more in a row (the default), the Service sends it no requests. Nothing tries to repair the Pod, so `RESTARTS` stays at 0. A typo in the probe’s path would shut out every Pod in the same way.
          ko: 검사는 컨테이너가 실행되는 내내 계속됩니다. 한 Pod의 첫 페이지를 지웠습니다. 연속 3번(기본값) 실패한 뒤로는 Service가 요청을 보내지 않습니다. 요청만 끊을 뿐 고쳐 주지는 않으므로 `RESTARTS`는 그대로 0입니다. 프로브의 경로에 오타가 있으면 멀쩡한 Pod도 모두 이렇게 빠집니다.

      - id: liveness
        kind: scene
        scene: probe
        beat: report
        do:
          - run: kubectl scale deployment web --replicas=1
          - run: |
              kubectl patch deployment web -p 'spec: {template: {spec: {containers: [{name: nginx, readinessProbe: null}]}}}'
          - run: |
              kubectl patch deployment web -p 'spec: {template: {spec: {containers: [{name: nginx,
                livenessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 5, initialDelaySeconds: 8}}]}}}'
          - wait: 22s
          - run: kubectl exec deploy/web -- rm /usr/share/nginx/html/index.html
          - wait: 30s
        until:
          run: kubectl get pods -l app=web && kubectl exec deploy/web -- ls /usr/share/nginx/html
          matches: '(?s)1/1 +Running +1 .*index.html'
        yaml: { of: patch }
        text:
          en: '**A liveness probe restarts the container.** Readiness only stops its traffic.'
          ko: '**liveness 프로브가 실패하면 컨테이너가 재시작됩니다.** 요청만 끊는 readiness와 다른 점입니다.'
        prose:
          en: To have such a Pod repaired, we make the same check a **liveness probe**, and delete the page again. After three failures, the kubelet starts a new container in the same Pod, and the image brings the page back. Test only what a restart can fix. If this probe checked the database, one outage there would restart all your containers.
          ko: 저절로 복구되게 하려면 어떻게 할까요? 같은 검사를 **liveness 프로브**(활성 프로브)로 걸고 페이지를 지워 봅니다. 3번 실패하자 kubelet이 같은 Pod에 새 컨테이너를 띄웠고, 이미지에 있던 페이지도 돌아옵니다. 재시작으로 고칠 수 있는 것만 검사하세요. 데이터베이스까지 검사하면 그쪽 장애 한 번에 모든 컨테이너가 재시작됩니다.

      - id: startup
        kind: tour
        show: time
        subject: Deployment/default/web
        closeup: none
        lane: liveness
        do:
          - run: kubectl scale deployment web --replicas=0
          - wait: 3s
          - { image: 'nginx:1.27', description: start=28s }
          - run: |
              kubectl patch deployment web -p 'spec: {template: {spec: {containers: [{name: nginx,
                startupProbe: {tcpSocket: {port: 80}, periodSeconds: 5, failureThreshold: 12}}]}}}'
          - wait: 3s
          - run: kubectl scale deployment web --replicas=1
          - wait: 45s
        until:
          ready: pods
          labels: { app: web }
          cel: items[0].status.containerStatuses[0].restartCount == 0
        yaml: { of: patch }
        text:
          en: '**A startup probe gives a slow app time.** The other probes wait until it passes.'
          ko: '**시작이 느린 앱에는 startup 프로브를 씁니다.** 통과할 때까지 다른 프로브는 기다립니다.'
        prose:
          en: Suppose that the shop needs half a minute to start. The liveness probe would take it for broken, and restart it before it ever finished. So we add a **startup probe** that allows twelve tries, five seconds apart. Its `tcpSocket` checks only that the port is open. The `liveness` row waits until the `startup` row has its first success.
          ko: 시작하는 데 30초쯤 걸리는 앱이라면 liveness 프로브가 고장으로 오해해, 다 뜨기도 전에 재시작해 버립니다. 그래서 5초 간격으로 12번까지 기회를 주는 **startup 프로브**(시작 프로브)를 추가했습니다. `tcpSocket`은 포트가 열렸는지만 검사합니다. `startup` 줄에서 처음 성공한 뒤에야 `liveness` 줄의 검사가 시작됩니다.

  - title: { en: Rollouts, ko: 롤아웃 }
    start:
      steps:
        - run: printf 'FROM nginx:1.27\nENV BUILD=1' | docker build -t team/shop:v1 - && docker push team/shop:v1
        - run: printf 'FROM nginx:1.27\nRUN rm /usr/share/nginx/html/index.html' | docker build -t team/shop:v3 - && docker push team/shop:v3
        - run: printf 'FROM nginx:1.27\nENV BUILD=4' | docker build -t team/shop:v4 - && docker push team/shop:v4
        - apply: web
        - run: kubectl expose deployment web --selector=app=web --port=80
        - wait: 12s
        - run: printf 'FROM nginx:1.27\nENV BUILD=2' | docker build -t team/shop:v1 -
    steps:
      - id: same-tag
        kind: question
        show: image
        subject: Deployment/default/web
        takes: 90s
        do:
          - run: docker push team/shop:v1
          - apply: web
          - wait: 5s
        until: { ready: deployment/web }
        observe: { get: replicasets, cel: items.size() > 1 }
        output: true
        text:
          en: We push new code under the same tag and apply again. Which code do the Pods run?
          ko: 새 코드를 같은 태그로 push하고 다시 적용하면 Pod는 어느 코드를 실행할까요?
        prose:
          en: Now for the release. Three Pods run `team/shop:v1`, and our computer has a new build with the same tag. We push it and apply the manifest again.
          ko: 이제 배포할 차례입니다. Pod 3개가 `team/shop:v1`을 실행 중이고, 내 컴퓨터에는 같은 태그로 새로 빌드한 이미지가 있습니다. 이것을 push하고 매니페스트를 다시 적용하겠습니다.
        options:
          - { value: 'false', text: { en: The old code, ko: 이전 코드 } }
          - { value: 'true', text: { en: The new code, ko: 새 코드 } }
        after:
          en: The Pod template is unchanged, so no rollout starts.
          ko: Pod 템플릿이 그대로여서 롤아웃이 시작되지 않습니다.
        explanation:
          en: The registry has the new build, but the nodes still run the old one. The Pod template has not changed, so the Deployment sees nothing to do. Even a replacement Pod could start from its node’s cached copy.
          ko: 레지스트리에는 새 빌드가 올라갔지만 노드에서는 이전 빌드가 실행 중입니다. Pod 템플릿이 그대로여서 Deployment가 할 일이 없기 때문입니다. Pod를 새로 만들어도 노드에 캐시된 이전 이미지가 쓰일 수 있습니다.

      - id: surge
        kind: scene
        scene: rollout
        beat: last
        select: Deployment/default/web
        do:
          - run: docker tag team/shop:v1 team/shop:v2 && docker push team/shop:v2
          - run: kubectl set image deployment/web app=team/shop:v2
          - wait: 3s
        until:
          get: deployment/web
          cel: object.status.replicas == 4 && object.status.readyReplicas == 3 && object.status.updatedReplicas == 1
        yaml: { of: apply, lines: [9, 11, 12] }
        text:
          en: '**A rolling update replaces Pods gradually.** `maxSurge` allows extra Pods, and `maxUnavailable` missing ones.'
          ko: '**롤링 업데이트는 Pod를 조금씩 교체합니다.** 개수의 상한은 `maxSurge`로, 하한은 `maxUnavailable`로 정합니다.'
        prose:
          en: 'We push the image as `v2`. Switching to that tag starts a **rolling update**. Find the two lines in the chart. `maxSurge: 1` allows a fourth Pod, which is starting now. `maxUnavailable: 0` means that three must stay ready, so no old Pod can leave yet. Both settings default to 25% of the replicas.'
          ko: '이미지에 `v2` 태그를 붙여 push합니다. Deployment의 태그도 바꾸자 **롤링 업데이트**가 시작됩니다. 그래프의 두 선을 보세요. `maxSurge: 1`이라 Pod를 1개 더 띄울 수 있습니다. `maxUnavailable: 0`이라 준비된 Pod는 3개를 지켜야 하므로 기존 Pod는 아직 그대로입니다. 기본값은 둘 다 레플리카 수의 25%입니다.'

      - id: replace
        kind: scene
        scene: rollout
        beat: last
        select: Deployment/default/web
        takes: 45s
        until:
          get: deployment/web
          cel: object.status.updatedReplicas == 2 && object.status.readyReplicas == 3
        text:
          en: '**One new Pod is ready, so one old Pod leaves.** For a while, both versions serve visitors.'
          ko: '**새 Pod가 준비되면 기존 Pod 하나를 종료합니다.** 한동안 두 버전이 함께 요청을 받습니다.'
        prose:
          en: 'The first new Pod has passed its readiness probe, and the cycle repeats. Follow the arrows from the Service: they reach both `v1` and `v2`. A visitor can get either, so the two versions must be able to work with the same data.'
          ko: 첫 번째 새 Pod가 readiness 프로브를 통과해 다음 교체가 시작되었습니다. Service의 화살표가 `v1`과 `v2` 양쪽으로 이어집니다. 방문자가 어느 쪽을 만날지 모르므로, 두 버전이 같은 데이터를 문제없이 다룰 수 있어야 합니다.

      - id: recreate
        kind: experiment
        experiment: rollout
        values: { strategy: Recreate }
        takes: 90s
        text:
          en: '**RollingUpdate or Recreate?** Recreate never mixes versions, but causes downtime.'
          ko: '**RollingUpdate와 Recreate는 어떻게 다를까요?** Recreate는 버전이 섞이지 않는 대신 앱이 중단됩니다.'
        prose:
          en: If two versions must never run together, the **Recreate** strategy stops all the old Pods first. Here it updates an app with four Pods, and in the red part of the chart, none is ready. Switch back to `RollingUpdate`, and see what a higher `surge` does.
          ko: 버전이 섞이면 안 될 때는 기존 Pod부터 모두 종료하는 **Recreate** 전략을 씁니다. Pod가 4개인 앱에 적용해 보면, 그래프의 빨간 구간에는 준비된 Pod가 하나도 없습니다. `RollingUpdate`로 되돌리고 `surge`도 높여 보세요.

      - id: updated
        kind: scene
        scene: rollout
        beat: last
        select: Deployment/default/web
        takes: 30s
        do:
          - wait: 20s
        until:
          run: kubectl get replicasets -o wide | grep -cE ' 3 +3 +3 .*:v2| 0 +0 +0 .*:v1'
          equals: 2
        text:
          en: '**The rollout is complete.** The old ReplicaSet stays, with no Pods.'
          ko: '**롤아웃이 끝났습니다.** 이전 ReplicaSet은 Pod 없이 남습니다.'
        prose:
          en: Back in the shop, all three Pods run `v2`. The empty ReplicaSet still holds the template for `v1`. Each saved template is a **revision**, and `kubectl rollout history` lists them.
          ko: 그사이 쇼핑몰은 Pod 3개가 모두 `v2`로 바뀌었습니다. 빈 ReplicaSet에는 `v1`의 템플릿이 남아 있습니다. 이렇게 보관된 템플릿을 **리비전**이라고 하며, `kubectl rollout history`로 목록을 볼 수 있습니다.

      - id: broken
        kind: scene
        scene: rollout
        beat: last
        select: Deployment/default/web
        takes: 30s
        do:
          - run: kubectl set image deployment/web app=team/shop:v3
          - wait: 10s
        until:
          run: kubectl get replicasets -o wide | grep -cE ' 3 +3 +3 .*:v2| 1 +1 +0 .*:v3'
          equals: 2
        text:
          en: '**Version 3 has a bug.** Its first Pod is not ready, so it gets no visitors.'
          ko: '**v3에는 버그가 있습니다.** 첫 Pod가 준비되지 않아 요청을 받지 못합니다.'
        prose:
          en: Next we release `v3`, which was built without its front page. Its first Pod fails the readiness probe, so the Service’s arrows reach only the three `v2` Pods.
          ko: 이어서 배포한 `v3`은 첫 페이지를 빠뜨린 채 빌드되었습니다. 새 Pod가 readiness 프로브를 통과하지 못해, Service의 화살표는 `v2` Pod 3개로만 이어집니다.

      - id: stuck
        kind: question
        view: application
        select: Deployment/default/web
        hide: [all]
        do:
          - wait: 60s
          - { run: kubectl rollout status deployment/web, mayFail: true }
        output: true
        until:
          get: deployment/web
          cel: object.status.readyReplicas == 3 && object.status.conditions.exists(c, c.reason == 'ProgressDeadlineExceeded')
        observe:
          get: deployment/web
          cel: "object.spec.template.spec.containers[0].image.endsWith('v2') ? 'undone' : object.status.updatedReplicas == 1 ? 'stuck' : 'replaced'"
        text:
          en: Does a failed rollout roll back automatically?
          ko: 버그가 있는 v3의 롤아웃이 실패하면 자동으로 롤백될까요?
        prose:
          en: The `v3` Pod will never be ready. By default, a rollout counts as failed after ten minutes without progress. We have shortened that deadline to one minute. What happens when it passes?
          ko: '`v3` Pod는 아무리 기다려도 준비되지 않습니다. 롤아웃은 기본적으로 10분 동안 진전이 없으면 실패로 판정됩니다. 여기서는 1분으로 줄여 두었습니다. 그 시간이 지나면 어떻게 될까요?'
        options:
          - { value: undone, text: { en: 'Yes, back to v2', ko: v2로 돌아감 } }
          - { value: replaced, text: { en: 'No, all get v3', ko: 모두 v3으로 바뀜 } }
          - { value: stuck, text: { en: 'No, it stays stuck', ko: 막힌 채로 남음 } }
        after:
          en: Kubernetes reports the failure and keeps waiting.
          ko: 쿠버네티스는 실패를 알리기만 하고 계속 기다립니다.
        explanation:
          en: The `v3` Pod is still there, and the three old ones keep serving. The deadline only produces an error message. Without the readiness probe, this rollout would have “succeeded” and replaced every working Pod.
          ko: '`v3` Pod는 그대로 남아 있고, 기존 Pod 3개가 계속 요청을 받습니다. 기한이 지나도 오류 메시지만 나옵니다. readiness 프로브가 없었다면 멀쩡한 Pod를 모두 교체하고 “성공”했을 것입니다.'

      - id: rollback
        kind: scene
        scene: rollout
        beat: last
        select: Deployment/default/web
        takes: 45s
        do:
          - run: kubectl rollout undo deployment/web
          - wait: 5s
        until:
          get: pods
          cel: items.size() == 3 && items.all(p, p.spec.containers[0].image.endsWith('v2'))
        text:
          en: '**Roll back to the previous version.** Run `kubectl rollout undo`.'
          ko: '**v3에서 v2로 롤백합니다.** `kubectl rollout undo`로 직전 버전을 복원합니다.'
        prose:
          en: A **rollback** is up to you. `kubectl rollout undo` copies the previous revision back into the Deployment. The `v3` Pod is gone, and the three `v2` Pods carry on. Only the Pod template is restored. Changes to your database stay, and so does a bad tag in your manifest.
          ko: '**롤백**은 직접 해야 합니다. `kubectl rollout undo`는 이전 리비전을 Deployment에 다시 복사합니다. `v3` Pod는 사라지고 `v2` Pod 3개는 그대로입니다. 되돌아가는 것은 Pod 템플릿뿐이므로, 바뀐 데이터나 매니페스트에 적은 태그는 따로 고쳐야 합니다.'

      - id: canary
        kind: tour
        view: application
        select: Service/default/web
        do:
          - apply: canary
          - wait: 10s
        until:
          get: endpointslices
          labels: { kubernetes.io/service-name: web }
          cel: items[0].endpoints.filter(e, e.conditions.ready).size() == 4
        text:
          en: '**A canary tries a version on some of the traffic.** One Service selects the Pods of two Deployments.'
          ko: '**카나리 배포는 일부 요청으로 새 버전을 시험합니다.** Service 하나가 두 Deployment의 Pod를 고릅니다.'
        prose:
          en: Some bugs pass every probe. So we try `v4` as a **canary**, a second, small Deployment whose Pod also has the label `app=web`. As one Pod of four, it gets about a quarter of the connections. A bug now affects only that share. A **blue-green** release instead runs a full second set, then switches the Service’s selector.
          ko: 프로브에 걸리지 않는 버그도 있습니다. 그래서 `v4`는 작은 Deployment로 먼저 내보냅니다. 이것이 **카나리** 배포입니다. 레이블이 똑같이 `app=web`이어서 연결의 약 4분의 1을 받고, 버그가 있어도 피해는 그만큼에 그칩니다. 새 버전을 한 벌 다 띄워 놓고 셀렉터를 한 번에 바꾸는 방식은 **블루-그린** 배포라고 합니다.

  - title: { en: Shutdown, ko: 종료 }
    start:
      steps:
        - { image: 'team/shop:v1', description: stop=drain }
        - apply: web
        - run: kubectl scale deployment web --replicas=2
        - *service
        - run: kubectl run sleeper --image=busybox:1.36 -- sleep 1d
        - wait: 12s
        - &crowd { load: 203.0.113.10, perSecond: 15 }
        - wait: 3s
    steps:
      - id: lost-requests
        kind: question
        takes: 90s
        do:
          - run: kubectl rollout restart deployment/web
          - wait: 14s
        until: { ready: deployment/web }
        observe: { load: 203.0.113.10, cel: ok }
        text:
          en: Can a healthy rolling update still lose requests?
          ko: 정상적인 롤링 업데이트에서도 요청이 실패할까요?
        prose:
          en: The two `web` Pods are busy with visitors, and every request succeeds. We replace them with `kubectl rollout restart`, which rolls out the same version again. The readiness probe is in place, and two Pods will be ready throughout.
          ko: Pod 2개에 요청이 쉴 새 없이 들어오고, 모두 성공합니다. 같은 버전을 다시 롤아웃하는 `kubectl rollout restart`로 이 둘을 교체하겠습니다. readiness 프로브도 있고, 준비된 Pod도 항상 2개 이상입니다.
        options:
          - { value: 'true', text: { en: 'No, none fail', ko: 모두 성공 } }
          - { value: 'false', text: { en: 'Yes, some fail', ko: 일부 실패 } }
        after:
          en: Requests fail just as the old Pods stop.
          ko: 기존 Pod가 종료되는 순간에 요청이 실패합니다.
        explanation:
          en: Each cross marks where an old Pod ran. Requests still went there after it had stopped. The probe protects only a Pod’s arrival. If another web server relays the requests, visitors may see these failures as 502 Bad Gateway.
          ko: × 표시는 기존 Pod가 있던 자리입니다. Pod가 종료된 뒤에도 요청이 그쪽으로 갔습니다. 프로브로 시작할 때의 문제는 막았지만 종료할 때의 문제가 남은 것입니다. 앞단에서 다른 웹 서버가 요청을 중계한다면 방문자에게는 502 Bad Gateway 오류로 보일 수 있습니다.

      - id: shutdown
        kind: tour
        show: time
        subject: Deployment/default/web
        closeup: 4.8~6.3
        until: { load: 203.0.113.10, fails: true }
        text:
          en: '**A terminating Pod can still get traffic.** SIGTERM often arrives before the nodes have caught up.'
          ko: '**종료 중인 Pod에도 요청이 갈 수 있습니다.** 노드의 규칙이 바뀌기 전에 SIGTERM이 도착하곤 합니다.'
        prose:
          en: Let’s zoom in on one old Pod’s last second. A deleted Pod is **Terminating**, and two things start at once. The kubelet sends **SIGTERM**, a signal that asks the app to exit. Meanwhile, **kube-proxy**, which sets up Services on each node, must take the Pod out of its forwarding rules. That often takes longer. In the striped stretch, the port is already closed, but the rules still send visitors there.
          ko: 기존 Pod 하나의 마지막 1초를 확대했습니다. 지운 Pod는 **Terminating**(종료 중)이 되고 두 가지 일이 동시에 시작됩니다. kubelet은 앱에 종료하라는 시그널인 **SIGTERM**을 보내고, 노드마다 Service의 경로를 설정하는 **kube-proxy**는 요청 전달 규칙에서 이 Pod를 뺍니다. 그런데 규칙 쪽이 한발 늦을 때가 많습니다. 빗금 친 구간을 보세요. 포트는 벌써 닫혔는데 규칙에는 아직 Pod가 남아 있습니다.

      - id: pre-stop
        kind: tour
        show: time
        subject: Deployment/default/web
        closeup: none
        yaml: { of: patch }
        do:
          - stopLoad: true
          - run: |
              kubectl patch deployment web -p 'spec: {template: {spec: {containers: [{name: app,
                lifecycle: {preStop: {sleep: {seconds: 3}}}}]}}}'
          - wait: 14s
          - *crowd
          - wait: 3s
          - run: kubectl rollout restart deployment/web
          - wait: 13s
        within: 1s
        until: { load: 203.0.113.10 }
        text:
          en: '**A preStop hook delays SIGTERM.** The Pod keeps serving until its traffic has stopped.'
          ko: '**preStop 훅으로 SIGTERM을 늦춥니다.** 요청이 끊길 때까지 Pod가 계속 응답합니다.'
        prose:
          en: A **preStop hook** is an action that the kubelet runs before it sends the signal. Ours just sleeps for three seconds, so the app keeps serving while the rules catch up. In the next rollout, each old Pod’s bar outlasts its dots, and no request fails. Three seconds are enough here. A cloud load balancer can need 15 or more, so measure yours.
          ko: '**preStop 훅**은 kubelet이 시그널을 보내기 전에 실행하는 동작입니다. 규칙이 바뀔 시간을 벌도록 3초 동안 기다리기만 하는 훅을 넣고 다시 롤아웃했습니다. 기존 Pod의 막대가 마지막 점보다 길게 이어지고, 실패한 요청은 없습니다. 드디어 무중단 배포입니다. 다만 클라우드의 로드 밸런서는 15초 넘게 걸리기도 하므로, 실제로 기다릴 시간은 측정해서 정하세요.'

      - id: grace-period
        kind: tour
        show: time
        subject: Pod/default/sleeper
        closeup: none
        do:
          - stopLoad: true
          - wait: 3s
          - run: kubectl delete pod sleeper --wait=false
          - wait: 29s
          - run: kubectl get pod sleeper | grep Terminating
          - wait: 4s
        within: 1s
        until: { get: pod/sleeper, fails: true }
        text:
          en: '**Why does deleting a Pod take 30 seconds?** If it ignores SIGTERM, it stays Terminating for its whole grace period.'
          ko: '**Pod 삭제는 왜 30초나 걸릴까요?** SIGTERM을 무시하면 유예 기간 내내 Terminating입니다.'
        prose:
          en: On SIGTERM, an app should finish its requests and exit. That is a **graceful shutdown**. This Pod’s program ignores the signal, so the gray bar lasts for the whole **grace period**, the time that it is given to finish. Then a second signal, **SIGKILL**, ends it by force. The period is 30 seconds, including preStop, unless you set `terminationGracePeriodSeconds`.
          ko: SIGTERM을 받은 앱은 처리하던 요청을 마치고 끝나야 합니다. 이것이 **그레이스풀 셧다운**입니다. 그림의 Pod는 시그널을 무시해서 회색 막대가 **유예 기간** 내내 이어지다가 **SIGKILL**로 강제 종료됩니다. 이 기간은 `terminationGracePeriodSeconds`로 정하며, 기본값은 preStop 시간을 포함해 30초입니다.

      - id: recap
        kind: recap
        recalls: pre-stop
        text:
          en: What to remember
          ko: 이것만 기억하세요
        points:
          - en: '**Readiness** controls traffic, **liveness** restarts, and **startup** delays both.'
            ko: 실패하면 **readiness**는 요청을 끊고 **liveness**는 재시작합니다. **startup**은 그 둘을 미룹니다.
          - en: A new Pod template starts a **rolling update**, which waits for ready Pods.
            ko: Pod 템플릿을 바꾸면 **롤링 업데이트**가 시작되어, 새 Pod가 준비되는 대로 교체합니다.
          - en: A failed rollout stays stuck until you fix it or **roll back**.
            ko: 실패한 롤아웃은 직접 고치거나 **롤백**해야 합니다.
          - en: A Pod stops with **preStop**, then **SIGTERM**, and if necessary **SIGKILL**.
            ko: 종료 순서는 **preStop**, **SIGTERM**, 그래도 안 끝나면 **SIGKILL**입니다.
        prose:
          en: 'Next, you will judge two tempting fixes: a later readiness probe for an app that starts slowly, and a longer grace period for a rollout that loses requests. Use these four points to predict whether they help.'
          ko: 이제 그럴듯한 처방 2가지를 따져 볼 차례입니다. 시작이 느린 앱의 readiness 프로브를 늦추면, 또 요청이 실패하는 롤아웃에서 유예 기간을 늘리면 효과가 있을까요? 정리한 내용을 바탕으로 예측해 보세요.
        reading:
          - text: { en: 'Liveness, readiness, and startup probes', ko: 프로브(영문) }
            url: https://kubernetes.io/docs/concepts/workloads/pods/probes/
          - text: { en: Deployments, ko: Deployment }
            url:
              en: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/
              ko: https://kubernetes.io/ko/docs/concepts/workloads/controllers/deployment/
          - text: { en: Pod lifecycle, ko: Pod 라이프사이클 }
            url:
              en: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
              ko: https://kubernetes.io/ko/docs/concepts/workloads/pods/pod-lifecycle/
files:
  web: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 3
      progressDeadlineSeconds: 60
      strategy:
        type: RollingUpdate
        rollingUpdate:
          maxSurge: 1
          maxUnavailable: 0
      selector:
        matchLabels:
          app: web
          track: stable
      template:
        metadata:
          labels:
            app: web
            track: stable
        spec:
          containers:
            - name: app
              image: team/shop:v1
              readinessProbe:
                httpGet:
                  path: /
                  port: 80
                initialDelaySeconds: 3
                periodSeconds: 2
  canary: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: canary
    spec:
      selector:
        matchLabels:
          app: web
          track: canary
      template:
        metadata:
          labels:
            app: web
            track: canary
        spec:
          containers:
            - name: app
              image: team/shop:v4
              readinessProbe:
                httpGet:
                  path: /
                  port: 80
                periodSeconds: 2
  cover-en: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --dim: #5a6573; --line: #bcc5cf; --blue: #1b5ad6; --tint: #e4edfc; --water: #daeff7; --green: #08735a }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --dim: #8e9aaa; --line: #465466; --blue: #74a9ff; --tint: #1b2b45; --water: #1a3644; --green: #3cc79b } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .running { fill: var(--panel); stroke: var(--green) }
        .lit { fill: var(--panel); stroke: var(--blue); stroke-width: 2 }
        .tag { fill: var(--tint); stroke: var(--blue) }
        .gone { fill: var(--panel); stroke: var(--dim); stroke-dasharray: 5 4 }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .tick { fill: none; stroke: var(--panel); stroke-width: 2 }
        .middle { text-anchor: middle }
        .panel { fill: var(--panel) }
        .dim { fill: var(--dim) }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
        .green { fill: var(--green) }
      </style>
      <rect class="lit" x="112" y="4" width="240" height="96" rx="14"/>
      <rect class="green" x="172" y="16" width="120" height="34" rx="17"/><text class="middle panel" x="232" y="40" font-size="19">OPEN</text>
      <circle class="blue" cx="168" cy="66" r="6"/><path class="blue" d="M158 88v-4a10 10 0 0 1 20 0v4z"/>
      <circle class="blue" cx="200" cy="66" r="6"/><path class="blue" d="M190 88v-4a10 10 0 0 1 20 0v4z"/>
      <circle class="blue" cx="232" cy="66" r="6"/><path class="blue" d="M222 88v-4a10 10 0 0 1 20 0v4z"/>
      <circle class="blue" cx="264" cy="66" r="6"/><path class="blue" d="M254 88v-4a10 10 0 0 1 20 0v4z"/>
      <circle class="blue" cx="296" cy="66" r="6"/><path class="blue" d="M286 88v-4a10 10 0 0 1 20 0v4z"/>
      <rect class="card" x="0" y="160" width="464" height="148" rx="12"/>
      <path class="water" d="M8 190q16-9 32 0t32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0V293q0 7-7 7H15q-7 0-7-7z"/>
      <circle class="panel" cx="234" cy="205" r="3.5"/><circle class="panel" cx="224" cy="198" r="2"/>
      <rect class="gone" x="18" y="214" width="101" height="66" rx="10"/><text class="middle dim" x="68" y="241" font-size="20">v1</text><text class="middle dim" x="68" y="266">leaving</text>
      <rect class="running" x="127" y="222" width="101" height="66" rx="10"/><text class="middle" x="177" y="249" font-size="20">v1</text>
      <circle class="green" cx="177" cy="269" r="8"/><path class="tick" d="M173 269l3 3 5-6"/>
      <rect class="running" x="236" y="216" width="101" height="66" rx="10"/><text class="middle blue" x="286" y="243" font-size="20">v2</text>
      <circle class="green" cx="286" cy="263" r="8"/><path class="tick" d="M282 263l3 3 5-6"/>
      <rect class="lit" x="345" y="210" width="101" height="66" rx="10"/><text class="middle blue" x="395" y="237" font-size="20">v2</text><text class="middle blue" x="395" y="262">starting</text>
      <path class="wire" d="M177 100v118m-6-7 6 7 6-7M286 100v112m-6-7 6 7 6-7"/>
      <path class="wire" d="M112 52H84q-16 0-16 16v144M352 52h28q16 0 16 16v140" stroke-dasharray="4 6"/>
      <circle class="tag" cx="68" cy="126" r="18"/><text class="middle blue" x="68" y="134" font-size="22">?</text>
      <circle class="tag" cx="396" cy="126" r="18"/><text class="middle blue" x="396" y="134" font-size="22">?</text>
    </svg>
  cover-ko: |
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="-2 0 468 312" font-family="sans-serif" font-size="16" font-weight="600" text-rendering="geometricPrecision" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round">
      <style>
        svg { --panel: #fff; --ink: #11161d; --dim: #5a6573; --line: #bcc5cf; --blue: #1b5ad6; --tint: #e4edfc; --water: #daeff7; --green: #08735a }
        @media (prefers-color-scheme: dark) { svg { --panel: #121820; --ink: #eef2f7; --dim: #8e9aaa; --line: #465466; --blue: #74a9ff; --tint: #1b2b45; --water: #1a3644; --green: #3cc79b } }
        text { fill: var(--ink) }
        .card { fill: var(--panel); stroke: var(--line) }
        .running { fill: var(--panel); stroke: var(--green) }
        .lit { fill: var(--panel); stroke: var(--blue); stroke-width: 2 }
        .tag { fill: var(--tint); stroke: var(--blue) }
        .gone { fill: var(--panel); stroke: var(--dim); stroke-dasharray: 5 4 }
        .wire { fill: none; stroke: var(--blue); stroke-width: 2 }
        .tick { fill: none; stroke: var(--panel); stroke-width: 2 }
        .middle { text-anchor: middle }
        .panel { fill: var(--panel) }
        .dim { fill: var(--dim) }
        .blue { fill: var(--blue) }
        .water { fill: var(--water) }
        .green { fill: var(--green) }
      </style>
      <rect class="lit" x="112" y="4" width="240" height="96" rx="14"/>
      <rect class="green" x="172" y="16" width="120" height="34" rx="17"/><text class="middle panel" x="232" y="40" font-size="19">영업 중</text>
      <circle class="blue" cx="168" cy="66" r="6"/><path class="blue" d="M158 88v-4a10 10 0 0 1 20 0v4z"/>
      <circle class="blue" cx="200" cy="66" r="6"/><path class="blue" d="M190 88v-4a10 10 0 0 1 20 0v4z"/>
      <circle class="blue" cx="232" cy="66" r="6"/><path class="blue" d="M222 88v-4a10 10 0 0 1 20 0v4z"/>
      <circle class="blue" cx="264" cy="66" r="6"/><path class="blue" d="M254 88v-4a10 10 0 0 1 20 0v4z"/>
      <circle class="blue" cx="296" cy="66" r="6"/><path class="blue" d="M286 88v-4a10 10 0 0 1 20 0v4z"/>
      <rect class="card" x="0" y="160" width="464" height="148" rx="12"/>
      <path class="water" d="M8 190q16-9 32 0t32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0 32 0V293q0 7-7 7H15q-7 0-7-7z"/>
      <circle class="panel" cx="234" cy="205" r="3.5"/><circle class="panel" cx="224" cy="198" r="2"/>
      <rect class="gone" x="18" y="214" width="101" height="66" rx="10"/><text class="middle dim" x="68" y="241" font-size="20">v1</text><text class="middle dim" x="68" y="266">종료 중</text>
      <rect class="running" x="127" y="222" width="101" height="66" rx="10"/><text class="middle" x="177" y="249" font-size="20">v1</text>
      <circle class="green" cx="177" cy="269" r="8"/><path class="tick" d="M173 269l3 3 5-6"/>
      <rect class="running" x="236" y="216" width="101" height="66" rx="10"/><text class="middle blue" x="286" y="243" font-size="20">v2</text>
      <circle class="green" cx="286" cy="263" r="8"/><path class="tick" d="M282 263l3 3 5-6"/>
      <rect class="lit" x="345" y="210" width="101" height="66" rx="10"/><text class="middle blue" x="395" y="237" font-size="20">v2</text><text class="middle blue" x="395" y="262">시작 중</text>
      <path class="wire" d="M177 100v118m-6-7 6 7 6-7M286 100v112m-6-7 6 7 6-7"/>
      <path class="wire" d="M112 52H84q-16 0-16 16v144M352 52h28q16 0 16 16v140" stroke-dasharray="4 6"/>
      <circle class="tag" cx="68" cy="126" r="18"/><text class="middle blue" x="68" y="134" font-size="22">?</text>
      <circle class="tag" cx="396" cy="126" r="18"/><text class="middle blue" x="396" y="134" font-size="22">?</text>
    </svg>
