import type { StatefulSet } from '../../../../engine/api/apps/statefulset/fields.ts';
import { isLocalhost } from '../../../../engine/runtime/calls/mentions.ts';
import type { NamedHost } from '../../../../engine/runtime/calls/namedHosts.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import type { Worded } from '../../../../protocol/problems.ts';
import { breaksCalls, hostsInUse, isJudged, placeOf } from '../calls.ts';
import { createService, replaceHost } from '../hostRemedies.ts';
import { ContainerPlaces } from '../reasons/ContainerPlaces.ts';
import { invisibleIn } from '../reasons/invisibleIn.ts';
import type { Fault, Rule } from '../Rule.ts';
import { similarName } from '../similarName.ts';
import { unexpandedFaults } from '../unexpandedFaults.ts';
import { code, followedBy, plain } from '../wording.ts';
import type { WorkloadObject } from '../WorkloadSubject.ts';
import { WorkloadSubject } from '../WorkloadSubject.ts';
import { isGivenUp } from '../refusedCalls.ts';

const isSecret = ({ holder }: NamedHost): boolean => holder.startsWith('Secret/');

/** Begins a sentence with the place of a host. The value of a Secret is left out. */
function names(named: NamedHost): Worded {
  const where = plain(named.where.slice(named.where.lastIndexOf('/') + 1));
  if (isSecret(named)) return { en: `${where} refers to a host`, ko: `${where}에 적힌 호스트` };
  return {
    en: `${where} refers to ${plain(named.host)}`,
    ko: `${where}에 적힌 ${plain(named.host)}`,
  };
}

function sentenceOf(w: WorkloadSubject, named: NamedHost): Worded {
  const { host, how, meant } = named;
  const { en, ko } = names(named);
  const { name: other, namespace: home } = parseKey(meant?.object ?? '');
  const asks = meant
    ? { en: ` Did you mean ${code(other)}?`, ko: ` ${code(other)}[을/를] 뜻한 것으로 보입니다.` }
    : { en: '', ko: '' };
  if (isLocalhost(host) && !isSecret(named))
    return {
      en: `**${en},** which is the Pod itself.${asks.en}`,
      ko: `**${ko}[은/는] Pod 자신입니다.**${asks.ko}`,
    };
  if (meant?.is === 'workload')
    return {
      en: `**${en},** but ${other} has no Service.`,
      ko: `**${ko}[을/를] 찾을 수 없습니다.** ${other}에 Service가 없습니다.`,
    };
  if (
    isSecret(named) ||
    how === 'annotation' ||
    how === 'image' ||
    (how !== 'file' && meant?.is === 'service')
  ) {
    const there =
      meant?.is === 'elsewhere'
        ? { en: ` There is one in ${home}.`, ko: ` ${home}에는 있습니다.` }
        : asks;
    return {
      en: `**${en},** but there is no such Service.${there.en}`,
      ko: `**${ko}[은/는] 없는 Service입니다.**${there.ko}`,
    };
  }
  const [name = '', namespace = w.namespace] = host.split('.');
  const none = {
    en: `**There is no Service ${code(name)} in ${namespace}`,
    ko: `**${namespace}에 Service ${code(name)}[이/가] 없습니다.**`,
  };
  if (meant?.is === 'elsewhere')
    return {
      en: `${none.en},** but there is one in ${home}.`,
      ko: `${none.ko} ${home}에는 있습니다.`,
    };
  if (meant)
    return {
      en: `${none.en}.** Did you mean ${code(other)}?`,
      ko: `${none.ko} ${code(other)}[은/는] 있습니다.`,
    };
  return {
    en: `${none.en},** but ${w.name} tries to resolve that name.`,
    ko: `${none.ko} ${w.name}[이/가] 이 이름을 조회합니다.`,
  };
}

/** The Pods of a StatefulSet have names only below the Service of its `serviceName`. */
function wrongSubdomain(w: WorkloadSubject, named: NamedHost, object: string) {
  const { metadata, spec } = w.evidence.get<StatefulSet>(object)!;
  const { en, ko } = names(named);
  const service = code(spec?.serviceName || '""');
  const says = {
    en: `**${en},** but the serviceName of ${metadata?.name} is ${service}, and there is no such Service.`,
    ko: `**${ko}[을/를] 찾을 수 없습니다.** ${metadata?.name}의 serviceName인 ${service}[은/는] 없는 Service입니다.`,
  };
  return { object, field: ['spec', 'serviceName'], identity: object, says };
}

/** Says what a known application makes of a variable, if that is not the host that it seems to name. */
function misreading(w: WorkloadSubject, { misread, where, host, holder, container }: NamedHost) {
  if (misread === 'scheme')
    return {
      says: {
        en: `**${where} takes a host, not a URL.** Write only \`HOST\` or \`HOST:PORT\`.`,
        ko: `**${where}에는 URL을 쓸 수 없습니다.** \`HOST\`나 \`HOST:PORT\` 형식으로 적으세요.`,
      },
    };
  const invisible =
    misread === 'spaces' && invisibleIn(host, code(where), holder.startsWith('Secret/'));
  if (invisible)
    return {
      says: {
        en: `**${w.name} cannot resolve its host:** ${invisible.en}.`,
        ko: `**${w.name}[이/가] 호스트를 찾을 수 없습니다.** ${invisible.ko}.`,
      },
    };
  if (misread !== 'unset') return undefined;
  const unset = {
    en: `**${where} has no value,** and no Service has the default name ${code(host)}.`,
    ko: `**${where}에 값이 없습니다.** 기본 이름인 Service ${code(host)}도 없습니다.`,
  };
  const places = new ContainerPlaces(
    w,
    w.containers.find(({ name }) => name === container)!,
  );
  const ignored =
    w.hosts.find((other) => other.container === container && other.doubt === 'ignored')?.where ??
    similarName(
      where,
      places.texts.map((text) => text.where),
    );
  if (ignored === undefined) return { says: unset };
  const says = followedBy(unset, {
    en: `${w.name} ignores ${code(ignored)}.`,
    ko: `${w.name}[은/는] ${code(ignored)}[을/를] 무시합니다.`,
  });
  const isForDatabase = /db|database|mysql|maria/i.test(ignored);
  const action = isForDatabase ? places.rename(ignored, where) : undefined;
  return { ...places.entry(ignored), says, action };
}

function faultOf(w: WorkloadSubject, named: NamedHost): Fault {
  const { meant, host } = named;
  if (meant?.is === 'subdomain') return wrongSubdomain(w, named, meant.object);
  const place = placeOf(w, named);
  const misread = misreading(w, named);
  if (misread) return { ...place, ...misread };
  const callee =
    meant?.is === 'workload' &&
    new WorkloadSubject(w.evidence, w.evidence.get<WorkloadObject>(meant.object)!);
  const edit = meant && 'host' in meant ? replaceHost(w, named, meant.host) : undefined;
  const action = isSecret(named) ? undefined : callee ? createService(callee, named) : edit;
  return { ...place, identity: `${place.object} ${host}`, says: sentenceOf(w, named), action };
}

/** Returns whether a script has tried a name at its start, and gone on without it. In a loop, it may only be pausing. */
function isAbandoned(w: WorkloadSubject, { host, container: name }: NamedHost): boolean {
  const tries = w.evidence.refusalsOf(w.object).filter((call) => call.host === host);
  if (tries.length === 0 || w.troubled.length > 0 || w.isJob) return false;
  const { command = [], args = [] } = w.containers.find((c) => c.name === name)!.container;
  const [before = ''] = [...command, ...args].join(' ').split(host);
  return !/\b(?:while|until)\s/.test(before) && tries.every((call) => isGivenUp(w, call));
}

/** An address keeps a `$(NAME)`, or a named host is no Service. That counts if something is plainly meant, or if a lookup has failed. */
export const nameNotResolved: Rule<'workload'> = {
  id: 'name-not-resolved',
  of: 'workload',
  find: (w) => [
    ...unexpandedFaults(w, 'address'),
    ...hostsInUse(w).flatMap((named) => {
      const { service, host } = named;
      if (service !== '') return [];
      const lookups = w.evidence
        .callsOf(w.object)
        .filter((call) => call.host.toLowerCase() === host.toLowerCase() && call.ip === '');
      // DNS also knows names that are no Services, such as those of Pods.
      if (!named.meant && lookups.length > 0 && lookups.every((call) => call.end === 'resolved'))
        return [];
      const isObserved = lookups.some((call) => call.end === 'unresolved');
      if (!isJudged(w, named) && (!isObserved || isSecret(named) || isAbandoned(w, named)))
        return [];
      const other = isSecret(named) ? '' : host;
      return { ...faultOf(w, named), other, pods: w.pods, ...breaksCalls(w, isObserved) };
    }),
  ],
};
