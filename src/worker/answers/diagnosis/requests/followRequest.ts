import type { Service } from '../../../../engine/api/core/service/fields.ts';
import type {
  ServerDirective,
  WebFailure,
} from '../../../../engine/network/sockets/RequestFailure.ts';
import { isLocalhost } from '../../../../engine/runtime/calls/mentions.ts';
import { isServerPort } from '../../../../engine/runtime/calls/protocols.ts';
import { serviceNamed } from '../../../../engine/runtime/calls/serviceNamed.ts';
import { filesOf } from '../../../../engine/runtime/programs/common.ts';
import { mountAt } from '../../../../engine/runtime/programs/mountAt.ts';
import type { Upstream } from '../../../../engine/runtime/programs/Program.ts';
import { locationParts } from '../../../../engine/runtime/programs/web/routing.ts';
import { descendants, named } from '../../../../engine/runtime/programs/web/WebConfig.ts';
import { unwrittenFiles } from '../../../../engine/runtime/unknownFiles.ts';
import type { ObjectField } from '../../../../protocol/problems.ts';
import { restart } from '../actions.ts';
import { ContainerPlaces, isInSecret } from '../reasons/ContainerPlaces.ts';
import type { Fault } from '../Rule.ts';
import { ServiceSubject } from '../ServiceSubject.ts';
import { declaredInstead, ONE_IS_WRONG } from '../targetPorts.ts';
import { isRefusing, START_S } from './isRefusing.ts';
import { code, followedBy } from '../wording.ts';
import type { Forward } from './forwards.ts';
import { misplacedPage } from './misplacedPage.ts';
import { directivePlace } from './requestPlace.ts';
import { requestSentence } from './requestSentence.ts';
import type { Endpoint, TriedPage } from './tryPage.ts';
import { endpointsOf, serverAt, tryPage } from './tryPage.ts';
import { kubectlFor, kubectlName } from '../symptomOf.ts';

/** The proxies through which a request is followed, and the locations of a server that are tried. */
const DEPTH_MAX = 3;
const LOCATIONS_MAX = 20;

/** Returns the line behind a server's directive: in its ConfigMap, or else the image that brings it. */
export function settingOf(
  { workload: w, pod, host }: TriedPage,
  directive: ServerDirective | undefined,
): ObjectField {
  const { field = [] } = w.containers.find(({ name }) => name === host.spec.name) ?? {};
  return (
    directivePlace(w.evidence, pod, directive) ?? { object: w.key, field: [...field, 'image'] }
  );
}

/** Returns the parts of a fault that shows in a server's log, and stops only some of its requests. */
export function inServer({ workload: w, host }: TriedPage) {
  const symptom = kubectlFor(w.key, `logs ${kubectlName(w.key)} -c ${host.spec.name}`);
  return { at: w.key, pods: w.pods, symptom, breaks: [] };
}

const locationsOf = ({ config }: TriedPage) =>
  named(descendants(config.http), 'location').map(locationParts);

/** Returns whether a missing file may exist in a real cluster, or may yet be written. */
function mayAppear({ workload: w, host, server }: TriedPage, file: string): boolean {
  if (unwrittenFiles(host, file) ?? (host.spec.built && !mountAt(host, file))) return true;
  const hasWriter = w.containers.some(({ name, container: c, field }) =>
    name === host.spec.name
      ? c.lifecycle?.postStart
      : (c.restartPolicy ?? field.includes('containers')),
  );
  return (
    hasWriter && !mountAt(host, file)?.files && !w.evidence.hasPassed(server.startedAt, START_S)
  );
}

/** A proxy forwards a path at and below which its backend has nothing. */
function unknownPath(
  tried: TriedPage,
  failure: WebFailure & { readonly file: string },
  { asked, path, origin }: Forward,
): readonly Fault[] {
  const mayServeBelow =
    locationsOf(tried).some(
      ([modifier, own]) => modifier.startsWith('~') || own.startsWith(path),
    ) || named(descendants(tried.config.http), 'rewrite').length > 0;
  if (mayServeBelow || failure.status !== 404 || filesOf(tried.host).find(failure.file)) return [];
  const hint =
    asked === path
      ? {
          en: 'The path reaches the backend unchanged.',
          ko: '경로는 바뀌지 않고 그대로 백엔드에 전달됩니다.',
        }
      : {
          en: `${code(asked)} is rewritten to that path.`,
          ko: `${code(asked)}[이/가] 이 경로로 바뀌어 전달됩니다.`,
        };
  return [{ ...inServer(tried), ...origin, says: followedBy(requestSentence(failure), hint) }];
}

/** A `return` or `deny` is meant to refuse requests, so it is no fault. */
function ownFaults(tried: TriedPage, failure: WebFailure, forward?: Forward): readonly Fault[] {
  const says = requestSentence(failure);
  const setting = settingOf(tried, failure.directive);
  if (failure.is === 'redirectCycle' || failure.is === 'noResolver')
    return [{ ...inServer(tried), ...setting, says }];
  if (!('file' in failure) || mayAppear(tried, failure.file)) return [];
  const culprit = misplacedPage(tried, failure);
  if (culprit) {
    const { hint, ...place } = culprit;
    const counterparts = setting.object === tried.workload.key ? [] : [setting];
    return [
      { ...inServer(tried), ...place, says: hint ? followedBy(says, hint) : says, counterparts },
    ];
  }
  if (failure.status === 500) return [{ ...inServer(tried), ...setting, says }];
  return forward && forward.path !== '/' ? unknownPath(tried, failure, forward) : [];
}

function upstreamFaults(
  tried: TriedPage,
  { host, port, path, headers }: Upstream,
  asked: string,
  depth: number,
): readonly Fault[] {
  const { workload: w, server } = tried;
  const { name } = tried.host.spec;
  const origin = settingOf(tried, tried.web.placeOf('proxy_pass'));
  if (isLocalhost(host)) {
    const hint = {
      en: `${name} forwards ${code(asked)} there.`,
      ko: `${name}[은/는] ${code(asked)} 요청을 그곳으로 전달합니다.`,
    };
    const declared = declaredInstead(tried);
    const says = declared
      ? followedBy(
          {
            en: `**${name} forwards ${code(asked)} to port ${port},** but ${declared.en}.`,
            ko: `**${name}[은/는] ${code(asked)} 요청을 ${port} 포트로 전달하지만** ${declared.ko}.`,
          },
          ONE_IS_WRONG,
        )
      : followedBy(requestSentence({ is: 'portClosed', ip: host, port }), hint);
    return isRefusing({ ...tried, port }, true) ? [{ ...inServer(tried), ...origin, says }] : [];
  }
  const object = w.evidence.get<Service>(serviceNamed(w.evidence, host, w.namespace));
  if (!object) return [];
  const service = new ServiceSubject(w.evidence, object);
  const known = server.addresses?.[host];
  if (service.isProxied && typeof known === 'string' && known !== service.spec.clusterIP) {
    const says = {
      en: `**${name} still calls the old address of the Service ${service.name}.** It resolves the name only when it starts.`,
      ko: `**${name}[이/가] Service ${service.name}의 예전 주소를 계속 호출합니다.** 이름은 시작할 때만 조회합니다.`,
    };
    return [
      {
        ...inServer(tried),
        ...origin,
        says,
        other: service.key,
        action: w.replacesPods ? restart(w) : undefined,
      },
    ];
  }
  const target = service.isProxied
    ? service.spec.ports?.find((p) => p.port === port)?.targetPort
    : port;
  return target
    ? followRequest(
        { service, target, host: headers['Host'] ?? host, asked, path, origin },
        depth + 1,
      )
    : [];
}

/** The sentences quote paths of the configuration, which a Secret may hold or fill in. */
function quotesSecret(tried: TriedPage, path: string, failure: WebFailure | undefined): boolean {
  const { workload: w, host, web, outcome } = tried;
  if (isInSecret(settingOf(tried, failure?.directive ?? web.placeOf('proxy_pass')))) return true;
  const own = w.containers.find(({ name }) => name === host.spec.name);
  const places = own && new ContainerPlaces(w, own, host.spec.env);
  if (!places?.texts.some(({ where }) => where.endsWith('.template'))) return false;
  const file = failure && 'file' in failure && failure.file;
  return [path, outcome.upstream?.path, file].some((text) => text && places.mayBeSecret(text));
}

function pageFaults(
  endpoint: Endpoint,
  page: Forward | Pick<Forward, 'host' | 'path'>,
  depth: number,
): readonly Fault[] {
  const tried = tryPage(endpoint, page);
  if (!tried) return [];
  const { upstream } = tried.outcome;
  const failure = tried.web.failureOf(tried.outcome);
  if (quotesSecret(tried, page.path, failure)) return [];
  if (upstream) return upstreamFaults(tried, upstream, page.path, depth);
  return failure ? ownFaults(tried, failure, 'origin' in page ? page : undefined) : [];
}

/** Returns the faults that a forwarded request would meet behind its Service. */
export function followRequest(forward: Forward, depth = 0): readonly Fault[] {
  const { service, target } = forward;
  if (depth > DEPTH_MAX) return [];
  return endpointsOf(service, target).flatMap((endpoint) => {
    const { socket, server } = serverAt(endpoint) ?? {};
    const needsTls = socket?.protocol === 'tls' && server?.model === 'nginx';
    if (!needsTls && !(socket?.protocol === 'tcp' && isServerPort(endpoint.port)))
      return pageFaults(endpoint, forward, depth);
    const to = `${endpoint.workload.name}:${endpoint.port}`;
    const hint = {
      en: `Requests for ${code(forward.asked)} go to ${to}.`,
      ko: `${code(forward.asked)} 요청은 ${to}[으로/로] 전달됩니다.`,
    };
    const says = followedBy(requestSentence({ is: needsTls ? 'needsTls' : 'notHttp' }), hint);
    return {
      object: service.key,
      field: ['spec', 'ports'],
      at: service.key,
      says,
      counterparts: [forward.origin],
      breaks: [],
    };
  });
}

/** Returns the faults that a web server's home page and its locations would meet. */
export function serverFaults(endpoint: Endpoint, host: string): readonly Fault[] {
  const home = tryPage(endpoint, { host, path: '/' });
  if (!home) return [];
  const paths = locationsOf(home).flatMap(([modifier, path]) =>
    modifier.startsWith('~') || !path.startsWith('/') ? [] : path,
  );
  return [...new Set(['/', ...paths])]
    .slice(0, LOCATIONS_MAX)
    .flatMap((path) => pageFaults(endpoint, { host, path }, 0));
}
