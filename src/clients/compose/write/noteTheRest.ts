import type { Worded } from '../../../protocol/problems.ts';
import type { ComposeFile } from '../read/ComposeFile.ts';
import type { Item } from '../read/Item.ts';
import { quoted } from '../read/quoted.ts';

type Reasons = Readonly<Record<string, Worded>>;

/** Why keys do not carry over, and what Kubernetes has in their place. */
const LEFT_OUT: Reasons = {
  networks: {
    en: 'by default, all Pods can reach each other. To isolate them, use a NetworkPolicy.',
    ko: '모든 Pod는 서로 통신할 수 있습니다. 분리하려면 NetworkPolicy를 쓰세요.',
  },
  network_mode: {
    en: "each Pod has its own IP address. To share a network, put the containers in one Pod. To use the node's network, set `hostNetwork`.",
    ko: 'Pod마다 주소가 따로 있습니다. 한 Pod의 컨테이너는 주소를 함께 쓰고, `hostNetwork` 필드는 노드의 주소를 씁니다.',
  },
  'labels label_file': {
    en: 'these labels are meant for Docker tools. If they configure routing, create an Ingress or an HTTPRoute.',
    ko: 'Docker 도구를 위한 설정입니다. 라우팅에는 Ingress나 HTTPRoute를 쓰세요.',
  },
  logging: {
    en: "the node stores each container's output. Use `kubectl logs` to read it.",
    ko: '노드가 컨테이너의 출력을 보관하며, `kubectl logs` 명령으로 읽습니다.',
  },
  'devices gpus': {
    en: 'Pods get devices through a device plugin on the node. Request them in `resources.limits`.',
    ko: '장치는 노드의 장치 플러그인이 제공합니다. `resources.limits`에서 요청하세요.',
  },
  'driver driver_opts': {
    en: "the cluster's StorageClass determines where the data is stored.",
    ko: '데이터를 둘 곳은 클러스터의 StorageClass가 정합니다.',
  },
  external: {
    en: 'the cluster cannot use existing Docker volumes. The new volume starts empty, so copy in any data that you need.',
    ko: '클러스터에는 Docker의 볼륨이 없습니다. 새 볼륨은 비어 있으니 필요한 데이터를 복사하세요.',
  },
  include: {
    en: 'convert each included file separately.',
    ko: '각 파일을 따로 변환하세요.',
  },
  'placement platform': {
    en: 'the scheduler chooses the node. To restrict the Pod to certain nodes, add a `nodeSelector`.',
    ko: '노드는 스케줄러가 고릅니다. `nodeSelector` 필드로 제한할 수 있습니다.',
  },
  'sysctls security_opt group_add': {
    en: "set the equivalent field in the Pod's `securityContext`, if your cluster allows it.",
    ko: '클러스터가 허용한다면 Pod의 `securityContext`에 적으세요.',
  },
};

/** Keys whose absence changes nothing. */
const NOT_NEEDED: Reasons = {
  version: {
    en: 'each manifest has its own `apiVersion`.',
    ko: '매니페스트마다 `apiVersion` 필드가 있습니다.',
  },
  name: {
    en: 'objects are named after your services and volumes. To group them, use a namespace.',
    ko: '오브젝트 이름은 서비스와 볼륨의 이름을 따릅니다. 하나로 묶으려면 Namespace를 쓰세요.',
  },
  'start_period start_interval': {
    en: 'the health check becomes a readiness probe, so the Pod receives no traffic until the probe succeeds.',
    ko: '헬스 체크는 readiness 프로브가 되고, Pod는 프로브가 성공할 때까지 트래픽을 받지 않습니다.',
  },
};

const UNKNOWN: Worded = {
  en: 'Kubarium cannot convert this setting. If you need it, edit the manifests.',
  ko: '변환을 지원하지 않는 설정입니다. 필요하면 매니페스트를 직접 수정하세요.',
};

function reasonIn(reasons: Reasons, key: string): Worded | undefined {
  return Object.entries(reasons).find(([keys]) => keys.split(' ').includes(key))?.[1];
}

/** Notes that a key does not carry over. */
export function noteLeftOut(
  file: ComposeFile,
  item: Item,
  why = reasonIn(LEFT_OUT, item.key) ?? UNKNOWN,
): void {
  const key = /^\w{1,40}$/.test(item.key) ? item.key : quoted(item.key);
  file.leftOut(item, {
    en: `**${key} is left out:** ${why.en}`,
    ko: `**${key} 항목은 빠집니다.** ${why.ko}`,
  });
}

/** Notes everything below an item that the conversion has not read. */
export function noteTheRest(file: ComposeFile, parent: Item): void {
  for (const item of parent.unread()) {
    const why = reasonIn(NOT_NEEDED, item.key);
    if (!why) noteLeftOut(file, item);
    else
      file.changed(item, {
        en: `**${item.key} is not needed:** ${why.en}`,
        ko: `**${item.key} 항목은 필요 없습니다.** ${why.ko}`,
      });
  }
}
