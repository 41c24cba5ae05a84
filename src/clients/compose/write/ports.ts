import { imageOf } from '../../../engine/runtime/images/imageOf.ts';
import type { Item } from '../read/Item.ts';
import { quoted } from '../read/quoted.ts';
import type { Made, Member, Project } from './Project.ts';

/** A port of a container. */
export interface Port {
  readonly port: number;
  /** Is undefined for TCP. */
  readonly protocol?: string | undefined;
  /** Other machines reach it. */
  readonly isPublished?: boolean;
}

const RANGE_MAX = 20;

const SYNTAX = { en: 'a port such as "8080:80"', ko: '"8080:80" 같은 포트' };

/** Returns the ports of `80`, `80-82` or `53/udp`. */
function portRange({ file }: Project, at: Item, text: string): readonly Port[] {
  const [, from, to = from, given = 'tcp'] =
    /^(\d+)(?:-(\d+))?(?:\/(tcp|udp|sctp))?$/i.exec(text) ?? [];
  const [first, last] = [Number(from), Number(to)];
  if (!(first >= 1 && first <= last && last < 65_536)) at.refuse(SYNTAX);
  if (last - first >= RANGE_MAX) {
    file.leftOut(at, {
      en: `**A range of more than ${RANGE_MAX} ports is left out:** Services do not support port ranges. List the ports that you need individually.`,
      ko: `**포트가 ${RANGE_MAX}개를 넘는 범위는 빠집니다.** Service에는 포트를 하나씩 적어야 합니다.`,
    });
    return [];
  }
  const protocol = given.toUpperCase() === 'TCP' ? undefined : given.toUpperCase();
  return Array.from({ length: last - first + 1 }, (_, i) => ({ port: first + i, protocol }));
}

/** Returns the address and the port on the host, and the container's port with its protocol. */
function portParts(at: Item): readonly [string, string, string] {
  if (at.isMap) {
    const field = (key: string): string => at.get(key)?.text() ?? '';
    // `docker compose config` prints this default for every port.
    if (at.get('mode')?.value === 'ingress') at.get('mode')!.done();
    return [
      field('host_ip'),
      field('published'),
      `${field('target')}/${field('protocol') || 'tcp'}`,
    ];
  }
  const parts = at.text().split(':');
  const [target = '', published = ''] = [parts.pop(), parts.pop()];
  return [parts.join(':'), published, target];
}

function publishedPorts(project: Project, { item, name }: Member): readonly Port[] {
  let isNoted = false;
  return (item.get('ports')?.list() ?? []).flatMap((at) => {
    const [address, published, target] = portParts(at);
    if (!/^(?:\d+(?:-\d+)?)?$/.test(published)) at.refuse(SYNTAX);
    const ports = portRange(project, at, target);
    if (ports.length === 0) return [];
    const isPublished = !/^(?:127\.|\[?::1\]?$)/.test(address);
    const forward = quoted(
      `kubectl port-forward svc/${name} ${parseInt(published) || ''}:${ports[0]!.port}`,
    );
    const isForwarded = ports[0]!.protocol === undefined;
    if (!isPublished)
      project.file.changed(at, {
        en: `**This port is reachable only inside the cluster.**${isForwarded ? ` To reach it from your computer, run ${forward}` : ''}`,
        ko: `**이 포트는 클러스터 안에만 열립니다.**${isForwarded ? ` 접속 방법: ${forward}` : ''}`,
      });
    else if (!isNoted)
      project.file.changed(at, {
        en: `**Published ports become node ports,** which are assigned from the range 30000–32767.${isForwarded ? ` To use a local port instead, run ${forward}` : ''}`,
        ko: `**공개 포트는 노드 포트가 됩니다.** 번호는 30000–32767 범위에서 할당됩니다.${isForwarded ? ` 로컬 포트로 접속하려면: ${forward}` : ''}`,
      });
    isNoted ||= isPublished;
    return ports.map((port) => ({ ...port, isPublished }));
  });
}

function exposedPorts(project: Project, at: Item): readonly Port[] {
  const parts = at.text().split(':');
  if (parts.length > 1)
    project.file.changed(at, {
      en: "**Only the container's port is used:** `expose` does not publish ports. To publish this one, move it to `ports`.",
      ko: '**컨테이너의 포트만 씁니다.** `expose` 키는 포트를 공개하지 않습니다. 공개하려면 `ports` 아래로 옮기세요.',
    });
  return portRange(project, at, parts.at(-1)!);
}

/**
 * Returns the ports of a service. In Compose others reach every port, so these include the ports
 * with which they name it and, unless it is set up otherwise, those of a known `image`.
 */
export function portsOf(
  project: Project,
  member: Member,
  image: string | undefined,
): readonly Port[] {
  const written: readonly Port[] = [
    ...publishedPorts(project, member),
    ...(member.item.get('expose')?.list() ?? []).flatMap((at) => exposedPorts(project, at)),
    ...[...member.calledPorts].map((port) => ({ port })),
  ];
  const sockets = image === undefined ? undefined : imageOf(image).sockets;
  const usual = typeof sockets === 'object' ? sockets.map(({ port }) => ({ port })) : [];
  const isUsual = usual.some(({ port }) => written.some((w) => w.port === port));
  const implied = written.length === 0 || (isUsual && member.callers.size > 0) ? usual : [];
  const ports = new Map<string, Port>();
  for (const port of [...written, ...implied] as readonly Port[]) {
    const id = `${port.port}/${port.protocol}`;
    if (!ports.has(id) || port.isPublished) ports.set(id, port);
  }
  return [...ports.values()];
}

function service(name: string, app: string, ports: readonly Port[], type: object): Made['object'] {
  const listed = ports.map(({ port, protocol }) => ({
    name: ports.length > 1 ? `${(protocol ?? 'tcp').toLowerCase()}-${port}` : undefined,
    port,
    protocol,
  }));
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name },
    spec: { ...type, selector: { app }, ports: listed },
  };
}

/** Returns the Service of a service, and a second one if only some of its ports are published. */
export function servicesOf(
  project: Project,
  { name, callers }: Member,
  ports: readonly Port[],
): readonly Made[] {
  const who = callers.size === 1 ? [...callers][0]!.name : undefined;
  const finds = {
    en: `lets ${who ?? 'others'} reach it by the name ${name}`,
    ko: `${who ?? '다른 Pod'}[이/가] ${name} 이름으로 찾게 합니다`,
  };
  if (ports.length === 0) {
    const purpose = { en: `${finds.en}, on any port`, ko: `${finds.ko}. 모든 포트에 연결됩니다` };
    return [{ object: service(name, name, [], { clusterIP: 'None' }), purpose }];
  }
  const published = ports.filter((port) => port.isPublished);
  const outside = { type: 'NodePort' };
  if (published.length === ports.length) {
    const purpose = {
      en: `${finds.en}, and exposes it on every node`,
      ko: `${finds.ko}. 모든 노드에도 포트를 엽니다`,
    };
    return [{ object: service(name, name, ports, outside), purpose }];
  }
  const inner = { object: service(name, name, ports, {}), purpose: finds };
  if (published.length === 0) return [inner];
  const object = service(project.serviceNames.take(`${name}-published`), name, published, outside);
  const purpose = {
    en: 'exposes only the published ports on every node',
    ko: '공개 포트만 모든 노드에 엽니다',
  };
  return [inner, { object, purpose }];
}
