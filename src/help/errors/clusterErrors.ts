import { STAND_IN_NOTE } from '../../engine/api/core/pod/standIn.ts';
import { START_NOTE } from '../../engine/api/core/pod/startNote.ts';
import type { ErrorTable } from './KnownError.ts';

/** What Events, statuses and failed connections report about a running cluster. */
export const CLUSTER_ERRORS: ErrorTable = {
  // It quotes other errors, such as those of certificates.
  webhook: {
    message: 'Internal error occurred: failed calling webhook "…"',
    pattern: /failed calling webhook/,
    en: 'The API server cannot call an admission webhook. Check that its Service has a ready Pod. If it was uninstalled, delete its configuration. If the error mentions x509, check its `caBundle`.',
    ko: 'API 서버가 어드미션 웹훅을 호출하지 못했습니다. 웹훅 설정에 적힌 Service에 준비된 Pod가 있는지 확인하세요. 이미 제거한 웹훅이라면 남은 설정을 삭제하세요. 오류에 x509가 있으면 `caBundle`을 확인하세요.',
  },
  standIn: {
    message: 'program is a stand-in',
    pattern: STAND_IN_NOTE,
    en: "Kubarium runs a simulated program in place of your image or code. You don't need to change anything.",
    ko: '직접 만든 이미지나 코드는 실행되지 않고 대체 프로그램이 대신 동작합니다. 고칠 것은 없습니다.',
  },
  startTime: {
    message: 'not modelled: the start time of …',
    pattern: START_NOTE,
    en: 'The real program may start too slowly for this probe. This is only an estimate, so the container starts immediately here. Allow more time with a startup probe, or raise the CPU limit.',
    ko: '실제 프로그램은 시작이 느려 이 프로브에 실패할 수 있습니다. 추정치이므로 여기서는 바로 시작합니다. startup 프로브로 시간을 더 주거나 CPU 한도를 높이세요.',
  },
  notModelled: {
    message: 'not modelled: …',
    pattern: /not modelled[:;,. ]/,
    en: 'Kubarium does not simulate this feature. Check the spelling, omit the feature, or try it on a real cluster.',
    ko: 'Kubarium이 시뮬레이션하지 않는 기능입니다. 철자가 맞다면 이 부분을 빼거나 실제 클러스터에서 해 보세요.',
  },
  liveness: {
    message: 'Liveness probe failed',
    pattern: /(Liveness|Startup) probe (failed|errored)/,
    en: "After `failureThreshold` consecutive probe failures, the kubelet kills the container. Check the probe's path, port, and initial delay.",
    ko: '`failureThreshold`번 연속 실패하면 kubelet이 컨테이너를 종료합니다. 프로브의 경로, 포트, 대기 시간을 확인하세요.',
  },
  readiness: {
    message: 'Readiness probe failed',
    pattern: /Readiness probe (failed|errored)/,
    en: 'A Pod that is not ready keeps running but gets no new Service connections. Wait for the probe to pass, or check its path and port.',
    ko: '준비되지 않은 Pod는 계속 실행되지만 Service의 새 연결을 받지 않습니다. 기다리거나 프로브의 경로와 포트를 확인하세요.',
  },
  pull: {
    message: 'Failed to pull image "…"',
    pattern:
      /[Ff]ailed to pull|ErrImage|ImagePullBackOff|Back-off pulling|InvalidImageName|couldn't parse image|pull policy of Never/,
    en: 'The node could not get the image. Check its name, tag, and pull policy. If you built it, push or load it and wait for the retry.',
    ko: '노드가 이미지를 받지 못했습니다. 이름, 태그, pull 정책을 확인하세요. 직접 빌드했다면 push하거나 load한 뒤 재시도를 기다리세요.',
  },
  backOff: {
    message: 'Back-off restarting failed container',
    pattern: /restarting failed container|CrashLoopBackOff/,
    en: "The container keeps exiting, so the restart delay grows each time. Check the container's command and probes, and run `kubectl logs`.",
    ko: '컨테이너가 계속 종료되어 재시작 간격이 늘어납니다. command, 프로브, `kubectl logs`를 확인하세요.',
  },
  oom: {
    message: 'OOMKilled',
    pattern: /OOMKilled/,
    en: 'The container exceeded its memory limit, or its node ran out of memory. Raise its limit and request, or reduce its usage.',
    ko: '컨테이너가 메모리 한도를 넘었거나 노드의 메모리가 바닥났습니다. limits와 requests를 늘리거나 사용량을 줄이세요.',
  },
  lowMemory: {
    message: 'container init was OOM-killed (memory limit too low?)',
    pattern: /memory limit too low/,
    en: 'The memory limit is too small to start a container. Check its unit: `128Mi` is 128 mebibytes, but `128m` is less than a byte.',
    ko: '메모리 한도가 너무 작아 아무것도 시작할 수 없습니다. 단위를 확인하세요. `128Mi`는 128메비바이트이지만 `128m`은 1바이트도 안 됩니다.',
  },
  command: {
    message: 'exec: "…": executable file not found in $PATH',
    pattern: /executable file not found|unable to start container process: .*exec: /,
    en: 'The command cannot be run in this image. Check its spelling and its arguments. Small images lack many tools, and often have `sh` but no `bash`.',
    ko: '이 이미지에서 실행할 수 없는 명령입니다. 철자와 인자를 확인하세요. 작은 이미지에는 없는 도구가 많고, `bash` 없이 `sh`만 있기도 합니다.',
  },
  mountClash: {
    message: 'error mounting …: not a directory',
    pattern: /error mounting .*not a directory/,
    en: 'A directory cannot be mounted over a file, or vice versa. To mount a single file from a volume, use `subPath`.',
    ko: '파일 위에 디렉터리를, 디렉터리 위에 파일을 마운트할 수 없습니다. 볼륨의 파일 하나만 마운트하려면 `subPath`를 쓰세요.',
  },
  notStarted: {
    message: 'failed to generate apparmor spec opts',
    pattern: /OCI runtime|no runtime for|(seccomp|apparmor) profile|no (users|groups) found/,
    en: 'The container runtime failed before the program started, so there are no logs. See the end of the error message for the cause.',
    ko: '프로그램이 시작되기 전에 컨테이너 런타임이 거부해서 로그가 없습니다. 원인은 메시지 끝에 있습니다.',
  },
  config: {
    message: 'Error: configmap "…" not found',
    pattern: /(configmap|secret) ".*" not found|couldn't find key|non-existent (config|secret) key/,
    en: 'The Pod needs a ConfigMap, Secret, or key that does not exist. Create the missing item, and the kubelet will retry.',
    ko: 'Pod가 참조하는 ConfigMap, Secret 또는 키가 없습니다. 만들어 두면 kubelet이 재시도합니다.',
  },
  pressure: {
    message: 'The node was low on resource',
    pattern:
      /\bEvicted\b|low on resource|Attempting to reclaim|node had condition|exceeds the (total )?limit|exceeded its local ephemeral/,
    en: 'The kubelet evicts Pods when memory or disk space runs low. Set requests and limits that match actual usage.',
    ko: '메모리나 디스크가 부족하면 kubelet이 Pod를 축출합니다. requests와 limits를 실제 사용량에 맞추세요.',
  },
  taintEviction: {
    message: 'Marking for deletion Pod …',
    pattern: /Marking for deletion/,
    en: 'The Pod is evicted because it does not tolerate a NoExecute taint or because its toleration has expired. The Pod is replaced only if a controller manages it.',
    ko: '노드의 NoExecute 테인트에 대한 톨러레이션이 없거나 만료되어 Pod가 축출됩니다. 컨트롤러가 관리하는 Pod만 새로 만들어집니다.',
  },
  preempted: {
    message: 'Preempted by pod …',
    pattern: /Preempted/,
    en: "This Pod was preempted by a higher-priority Pod. Add a worker node, or raise this Pod's priority.",
    ko: '우선순위가 더 높은 Pod에 선점되었습니다. 워커를 추가하거나 이 Pod의 우선순위를 높이세요.',
  },
  nodeLost: {
    message: 'Node is not ready',
    pattern: /Node is not ready|stopped posting node status/,
    en: "The node's kubelet has stopped reporting. Power the node on or reconnect it before its Pods are evicted.",
    ko: '노드의 kubelet이 상태를 보고하지 않습니다. Pod가 축출되기 전에 전원을 켜거나 네트워크를 복구하세요.',
  },
  rejected: {
    message: 'Pod was rejected',
    pattern: /Pod was rejected|Predicate \w+ failed|Node didn't have enough/,
    en: 'The kubelet rejected the Pod. A rejected Pod is never rescheduled, so delete it and create it again.',
    ko: 'kubelet이 거부한 Pod는 다시 스케줄링되지 않습니다. 지우고 다시 만드세요.',
  },
  insufficient: {
    message: 'nodes are available: … Insufficient …',
    pattern: /Insufficient |Too many pods/,
    en: "The node does not have enough unreserved resources. Lower the Pod's requests, or add a worker node.",
    ko: '노드에 남은 리소스가 부족합니다. Pod의 requests를 줄이거나 워커를 추가하세요.',
  },
  claim: {
    message: 'persistentvolumeclaim "…" not found',
    pattern: /persistentvolumeclaim "/,
    en: "The Pod's claim does not exist or is being deleted. Compare `claimName` with `kubectl get pvc` in the Pod's namespace.",
    ko: 'Pod가 쓰려는 PVC가 없거나 삭제 중입니다. 같은 네임스페이스에서 `kubectl get pvc`로 `claimName`이 맞는지 확인하세요.',
  },
  claimUnbound: {
    message: 'pod has unbound immediate PersistentVolumeClaims',
    pattern:
      /unbound .*PersistentVolumeClaims|persistent volumes (?:to bind|available)|storageclass\.storage\b.* not found/,
    en: 'The claim has no volume yet. It needs a matching PersistentVolume, or a StorageClass that creates one. Check it with `kubectl describe pvc`.',
    ko: 'PVC에 아직 볼륨이 없습니다. 조건에 맞는 PV나 PV를 만들어 줄 StorageClass가 필요합니다. `kubectl describe pvc`로 확인하세요.',
  },
  volumeElsewhere: {
    message: "node(s) didn't match PersistentVolume's node affinity",
    pattern: /PersistentVolume's node|volume node affinity|volume zone|ReadWriteOncePod access/,
    en: 'The volume is tied to another node, zone, or Pod. Check its node affinity and access mode with `kubectl describe pv`.',
    ko: '볼륨이 다른 노드나 존, Pod에 묶여 있습니다. `kubectl describe pv`로 노드 어피니티와 접근 모드를 확인하세요.',
  },
  ports: {
    message: "node(s) didn't have free ports for the requested pod ports",
    pattern: /have free ports/,
    en: 'Another Pod on the node uses this `hostPort`. Choose a different port, or use a Service.',
    ko: '노드의 다른 Pod가 이 `hostPort`를 쓰고 있습니다. 포트를 바꾸거나 Service를 쓰세요.',
  },
  spread: {
    message: "node(s) didn't match pod anti-affinity rules",
    pattern: /didn't (?:match|satisfy) .*(?:affinity rules|topology spread constraints)/,
    en: 'The placement of other Pods rules out this node. Relax the affinity or topology spread rules, or add a worker node.',
    ko: '다른 Pod의 위치 때문에 배정할 수 없습니다. 어피니티나 분산 조건을 완화하거나 워커를 추가하세요.',
  },
  selector: {
    message: "node(s) didn't match Pod's node affinity/selector",
    pattern: /node affinity\/selector/,
    en: "The node lacks a label that the Pod requires. Label a node, or change the Pod's `nodeSelector` or node affinity.",
    ko: 'Pod가 요구하는 레이블이 노드에 없습니다. 노드에 레이블을 붙이거나 `nodeSelector`, 어피니티를 고치세요.',
  },
  cordoned: {
    message: 'node(s) were unschedulable',
    pattern: /were unschedulable/,
    en: 'The node is cordoned. Run `kubectl uncordon` to allow new Pods on it.',
    ko: '노드의 스케줄링이 차단되어 있습니다. `kubectl uncordon`으로 재개하세요.',
  },
  taint: {
    message: 'node(s) had untolerated taint',
    pattern: /untolerated taint/,
    en: 'The node has a taint (control plane nodes have one by default). To run there, the Pod needs a matching toleration.',
    ko: '노드에 테인트가 있습니다(컨트롤 플레인 노드는 기본값). 그곳에서 실행하려면 톨러레이션을 추가하세요.',
  },
  unschedulable: {
    message: '0/… nodes are available',
    pattern: /nodes are available|node\(s\)/,
    en: "A scheduler filter rejected the node. The table in the Pod's Why tab has details for each node.",
    ko: '스케줄러의 필터를 통과하지 못했습니다. Pod의 ‘이유’ 탭에서 노드별 결과를 확인하세요.',
  },
  job: {
    message: 'Job has reached the specified backoff limit',
    pattern: /reached the specified backoff limit|longer than specified deadline/,
    en: "The Job has failed permanently. Read its Pods' logs, then delete and recreate the Job.",
    ko: 'Job이 최종 실패했습니다. Pod의 로그를 확인한 뒤 Job을 지우고 다시 만드세요.',
  },
  budget: {
    message: "Cannot evict pod as it would violate the pod's disruption budget",
    pattern: /pod's disruption budget|The disruption budget/,
    en: 'The eviction would leave too few Pods ready. Wait for a replacement Pod, add replicas, or relax the PodDisruptionBudget.',
    ko: '준비된 Pod가 너무 적어집니다. 새 Pod를 기다리거나 레플리카를 늘리거나 PodDisruptionBudget을 완화하세요.',
  },
  metrics: {
    message: 'Metrics API not available',
    pattern: /Metrics API not available|requested resource \(get pods\.metrics/,
    en: '`kubectl top` and HPAs need metrics-server. Install it with `minikube addons enable metrics-server`, and wait a minute.',
    ko: '`kubectl top`과 HPA에는 metrics-server가 필요합니다. `minikube addons enable metrics-server`로 설치하고 1분쯤 기다리세요.',
  },
  kubeconfig: {
    message: 'The connection to the server localhost:8080 was refused',
    pattern: /connection to the server localhost:8080|localhost:8080\/(?:api|openapi|version)\S*":/,
    en: 'kubectl found no cluster in its configuration. Check `KUBECONFIG`, `~/.kube/config`, and `kubectl config current-context`.',
    ko: 'kubectl이 설정에서 클러스터를 찾지 못했습니다. `KUBECONFIG`, `~/.kube/config`, `kubectl config current-context`를 확인하세요.',
  },
  certificate: {
    message: 'tls: failed to verify certificate: x509: …',
    pattern: /failed to verify certificate|x509: certificate/,
    en: "The server's certificate has expired, is for another name, or comes from a CA that the client does not trust. The end of the message says which.",
    ko: '서버 인증서가 만료되었거나, 이름이 다르거나, 신뢰하지 않는 CA에서 발급되었습니다. 어느 경우인지는 메시지 끝에 나옵니다.',
  },
  controlPlane: {
    message: 'The connection to the server … was refused',
    pattern: /etcdserver:|connection to the server|Unable to connect to the server/,
    en: "The control plane is unavailable. Check the server's address, and that an API server and a majority of etcd are running.",
    ko: '컨트롤 플레인이 요청을 처리하지 못합니다. 서버 주소가 맞는지, API 서버와 etcd 멤버의 과반수가 실행 중인지 확인하세요.',
  },
  host: {
    message: 'Could not resolve host: …',
    pattern: /Could not resolve host|wget: (?:bad address|unable to resolve)/,
    en: "DNS returned no address for this name. A Service's name works only inside the cluster, and from another namespace it is `NAME.NAMESPACE`.",
    ko: '이 이름의 주소를 찾지 못했습니다. Service 이름은 클러스터 안에서만 쓸 수 있고, 다른 네임스페이스에서는 `NAME.NAMESPACE`로 씁니다.',
  },
  noRoute: {
    message: '…: No route to host',
    pattern: /(?:wget|nc|failed): .*(?:No route to host|Host is unreachable)/,
    en: 'No Pod or node has this address. In the `ebpf` mode, a Service also fails this way if it has no ready endpoint, or none on this node under a `Local` policy.',
    ko: '이 주소를 쓰는 Pod나 노드가 없습니다. `ebpf` 모드에서는 Service에 준비된 엔드포인트가 없거나, `Local` 정책인데 이 노드에 엔드포인트가 없을 때도 이 오류가 납니다.',
  },
  refused: {
    message: 'curl: (7) Failed to connect to …',
    pattern: /curl: \(7\)|wget: can't connect to remote host/,
    en: 'Nothing accepted the connection at this address and port. For a Service, check its endpoints and `targetPort` with `kubectl describe service`.',
    ko: '이 주소와 포트에서 연결을 받는 곳이 없습니다. Service라면 `kubectl describe service`로 엔드포인트와 `targetPort`를 확인하세요.',
  },
};
