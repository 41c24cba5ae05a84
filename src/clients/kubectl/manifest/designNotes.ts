import { templatePath } from '../../../engine/api/helpers/podTemplate.ts';
import { annotationField } from '../../../engine/api/networking/ingress/nginxAnnotations.ts';
import { parseKey } from '../../../protocol/keys.ts';
import { literal } from '../../../protocol/markup.ts';
import type { FieldNote } from '../../../protocol/problems.ts';
import { labelsAt, listAt, mapAt, numberAt, textAt, textsAt, valueAt } from '../print/read.ts';

/** Objects by key. They may be as a user has typed them, so no field is trusted to have its type. */
type Objects = ReadonlyMap<string, unknown>;

const code = (text: string): string => `\`${literal(text.slice(0, 80))}\``;

const REWRITE_TARGET = annotationField('rewrite-target');

/** The official images, whose servers replicate only if they are told to. */
const DATABASE =
  /^(?:docker\.io\/)?(?:(?:library\/)?(?:postgres|mysql|mariadb|mongo|redis)|valkey\/valkey)(?:[:@]|$)/;

/** Settings that turn replication on, or that name a file which may. */
const REPLICATION = /repl|cluster|slave|sentinel|server.id|wsrep|conf|^(?:ba)?sh$/i;

function neighbors(objects: Objects, key: string, kind: string) {
  const prefix = `${kind}/${parseKey(key).namespace}/`;
  return [...objects].filter(([other]) => other.startsWith(prefix));
}

function pathsOf(ingress: unknown) {
  return listAt(ingress, 'spec.rules').flatMap((rule) => listAt(rule, 'http.paths'));
}

function classOf(ingress: unknown): unknown {
  const annotated = mapAt(ingress, 'metadata.annotations')['kubernetes.io/ingress.class'];
  return valueAt(ingress, 'spec.ingressClassName') ?? annotated;
}

function discardedPaths(key: string, ingress: unknown): FieldNote | [] {
  const target = mapAt(ingress, 'metadata.annotations')[REWRITE_TARGET.at(-1)!];
  if (typeof target !== 'string' || target.includes('$') || classOf(ingress) === 'alb') return [];
  const prefix = pathsOf(ingress)
    .filter((path) => textAt(path, 'pathType') !== 'Exact')
    .map((path) => textAt(path, 'path'))
    .find((path) => path !== target && /^\/[\w./-]*$/.test(path));
  if (prefix === undefined) return [];
  const [under, to] = [code(prefix), code(target)];
  const says = {
    en: `Every request under ${under} reaches its backend as ${to}, because rewrite-target replaces the whole path. To keep the rest, capture it with (/|$)(.*) and use /$2, or remove the annotation.`,
    ko: `rewrite-target이 경로 전체를 바꾸므로 ${under} 아래의 요청은 모두 백엔드에 ${to} 경로로 도착합니다. 나머지 경로를 살리려면 (/|$)(.*)로 캡처해 /$2로 넘기거나 어노테이션을 지우세요.`,
  };
  return { object: key, field: REWRITE_TARGET, says };
}

/** Returns whether each Pod of a workload starts a database of its own. With a shared claim, its lock is the problem. */
function hasOwnDatabases(workload: unknown): boolean {
  const spec = valueAt(workload, 'spec.template.spec');
  const [server, ...others] = listAt(spec, 'containers');
  const settings = [
    ...textsAt(server, 'args'),
    ...listAt(server, 'env').map((variable) => textAt(variable, 'name')),
  ];
  const mayBeSetUp =
    others.length + listAt(spec, 'initContainers').length > 0 ||
    valueAt(server, 'command') !== undefined ||
    settings.some((word) => REPLICATION.test(word)) ||
    listAt(spec, 'volumes').some((volume) => valueAt(volume, 'configMap'));
  const sharesClaim = listAt(spec, 'volumes').some((v) => valueAt(v, 'persistentVolumeClaim'));
  return DATABASE.test(textAt(server, 'image')) && !mayBeSetUp && !sharesClaim;
}

function separateDatabases(key: string, workload: unknown, objects: Objects): FieldNote | [] {
  if (!hasOwnDatabases(workload)) return [];
  const { kind, name } = parseKey(key);
  const [autoscaler] =
    neighbors(objects, key, 'HorizontalPodAutoscaler').find(
      ([, hpa]) =>
        textAt(hpa, 'spec.scaleTargetRef.kind') === kind &&
        textAt(hpa, 'spec.scaleTargetRef.name') === name &&
        (numberAt(hpa, 'spec.maxReplicas') ?? 0) > 1,
    ) ?? [];
  if (!autoscaler && (numberAt(workload, 'spec.replicas') ?? 1) < 2) return [];
  const says = {
    en: `Each replica of ${code(name)} is a separate database, because Kubernetes does not copy data between Pods. Clients see different data depending on the Pod that they reach. Keep it at one replica, or set up the database’s own replication.`,
    ko: `쿠버네티스는 Pod 사이에 데이터를 복사하지 않으므로 ${code(name)}의 레플리카는 각각 별개의 데이터베이스입니다. 클라이언트는 연결된 Pod에 따라 다른 데이터를 보게 됩니다. 레플리카를 하나로 유지하거나 데이터베이스 자체의 복제를 설정하세요.`,
  };
  return {
    object: autoscaler ?? key,
    field: ['spec', autoscaler ? 'maxReplicas' : 'replicas'],
    says,
  };
}

function admitsAddresses(policy: unknown): boolean {
  return listAt(policy, 'spec.ingress').some((rule) => {
    const peers = listAt(rule, 'from');
    return peers.length === 0 || peers.some((peer) => valueAt(peer, 'ipBlock'));
  });
}

/** Returns whether a policy limits the ingress of all Pods with some labels. Expressions are not read. */
function isolates(policy: unknown, labels: Readonly<Record<string, string>>): boolean {
  const types = textsAt(policy, 'spec.policyTypes');
  return (
    (types.length === 0 || types.includes('Ingress')) &&
    !valueAt(policy, 'spec.podSelector.matchExpressions') &&
    Object.entries(labelsAt(policy, 'spec.podSelector.matchLabels')).every(
      ([label, value]) => labels[label] === value,
    )
  );
}

/** AWS's load balancer is no Pod, so no selector admits it. */
function lockedOutBalancer(key: string, ingress: unknown, objects: Objects): FieldNote | [] {
  const policies = classOf(ingress) === 'alb' ? neighbors(objects, key, 'NetworkPolicy') : [];
  if (policies.some(([, policy]) => admitsAddresses(policy))) return [];
  const { namespace, name } = parseKey(key);
  const selectors = pathsOf(ingress)
    .map((path) => objects.get(`Service/${namespace}/${textAt(path, 'backend.service.name')}`))
    .filter((service) => service !== undefined)
    .map((service) => labelsAt(service, 'spec.selector'));
  const [fence] = policies.find(([, policy]) => selectors.some((s) => isolates(policy, s))) ?? [];
  if (!fence) return [];
  const says = {
    en: `The NetworkPolicy ${code(parseKey(fence).name)} blocks the load balancer of the Ingress ${code(name)}. With the class alb, requests come from outside the cluster, and not from a Pod. Allow the load balancer’s subnets with an ipBlock.`,
    ko: `NetworkPolicy ${code(parseKey(fence).name)} 때문에 Ingress ${code(name)}의 로드 밸런서가 차단됩니다. alb 클래스에서는 요청이 Pod가 아니라 클러스터 밖에서 옵니다. ipBlock으로 로드 밸런서의 서브넷을 허용하세요.`,
  };
  return { object: fence, field: ['spec', 'ingress'], says };
}

/** Returns the notes on a set of objects. They are no problems, because nothing in the cluster fails. */
export function designNotes(objects: Objects): readonly FieldNote[] {
  return [...objects].flatMap(([key, object]) => {
    const { kind } = parseKey(key);
    if (kind === 'Ingress')
      return [discardedPaths(key, object), lockedOutBalancer(key, object, objects)].flat();
    return templatePath(kind) ? separateDatabases(key, object, objects) : [];
  });
}
