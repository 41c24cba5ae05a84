import type { Attachment } from '../../../../engine/addons/gateway/rules/attachments.ts';
import { attachmentsOf, gatewayRefs } from '../../../../engine/addons/gateway/rules/attachments.ts';
import { takesHttpRoutes } from '../../../../engine/addons/gateway/rules/checkGateway.ts';
import type { Gateway, Listener, ParentReference } from '../../../../engine/api/gateway/fields.ts';
import { selectorText } from '../../../../engine/api/helpers/labelSelector.ts';
import type { FieldPath, Worded } from '../../../../protocol/problems.ts';
import { targetKey } from '../../../../engine/addons/gateway/rules/references.ts';
import { parentFailure } from '../../gateway/reportedStatus.ts';
import { setField, useValue } from '../actions.ts';
import type { RouteSubject } from '../GatewaySubject.ts';
import type { Action, Fault, Rule } from '../Rule.ts';
import { only, similarName } from '../similarName.ts';
import { code, MESSAGE_MAX, plain } from '../wording.ts';

/** A reference to a Gateway that has failed. `asked` are the listeners that it names. */
interface Refused {
  readonly route: RouteSubject;
  readonly attachment: Attachment;
  readonly gateway: Gateway;
  readonly asked: readonly Listener[];
  readonly at: FieldPath;
}

type Explanation = Pick<Fault, 'field' | 'action'> & Worded;

function noListener({ route, attachment, gateway, at }: Refused): Explanation {
  const { sectionName, port } = attachment.parentRef;
  const { listeners } = gateway.spec;
  const names = listeners.map((l) => l.name);
  if (sectionName !== undefined && !names.includes(sectionName)) {
    const field = [...at, 'sectionName'];
    return {
      field,
      en: `the Gateway has no listener ${code(sectionName)}, only ${code(names.join(', '))}.`,
      ko: `Gateway에 ${code(sectionName)} 리스너가 없습니다. 있는 리스너는 ${code(names.join(', '))}입니다.`,
      action: useValue(route.key, [field], similarName(sectionName, names) ?? only(names)),
    };
  }
  const field = [...at, 'port'];
  const named = listeners.filter((l) => (sectionName ?? l.name) === l.name);
  const ports = [...new Set(named.map((l) => l.port))];
  const button = { en: `Use port ${ports[0]}`, ko: `${ports[0]} 포트로 바꾸기` };
  return {
    field,
    en: `the route specifies port ${port}, but the Gateway listens on ${ports.join(', ')}.`,
    ko: `${port} 포트를 요구하지만 Gateway는 ${ports.join(', ')} 포트에서 리슨합니다.`,
    action: only(ports) ? setField(button, route.key, field, ports[0]) : undefined,
  };
}

function labelNamespace(name: string, labels: Readonly<Record<string, string>>): Action {
  const edits = Object.entries(labels).map(
    ([key, value]) => ({ op: 'set', path: ['metadata', 'labels', key], value }) as const,
  );
  const text = selectorText({ matchLabels: labels });
  const button = {
    en: `Label Namespace ${name} with ${text}`,
    ko: `Namespace ${name}에 ${text} 레이블 붙이기`,
  };
  return { button, remedy: { do: 'edit', object: `Namespace/${name}`, edits } };
}

/** Opens a listener to the route's Namespace besides its own. */
function allowNamespace({ route, gateway, attachment }: Refused, listener: Listener): Action {
  const values = [gateway.metadata?.namespace, route.namespace];
  const matchExpressions = [{ key: 'kubernetes.io/metadata.name', operator: 'In', values }];
  const i = gateway.spec.listeners.indexOf(listener);
  return setField(
    { en: `Allow routes from ${route.namespace}`, ko: `${route.namespace}의 라우트 허용하기` },
    `Gateway/${attachment.gateway}`,
    ['spec', 'listeners', i, 'allowedRoutes', 'namespaces'],
    { from: 'Selector', selector: { matchExpressions } },
  );
}

function notAllowed(refused: Refused): Explanation {
  const { route, gateway, asked, at: field } = refused;
  const open = asked.filter(takesHttpRoutes);
  const listener = open[0] ?? asked[0]!;
  const name = code(listener.name);
  if (!open[0])
    return {
      field,
      en: `the listener ${name} does not allow HTTPRoutes.`,
      ko: `리스너 ${name}[은/는] HTTPRoute를 받지 않습니다.`,
    };
  const { from, selector } = listener.allowedRoutes?.namespaces ?? {};
  if (from !== 'Selector') {
    const home = gateway.metadata?.namespace;
    return {
      field,
      en: `the listener ${name} allows routes only from ${home}.`,
      ko: `리스너 ${name}[은/는] ${home}의 라우트만 받습니다.`,
      action: only(open) && allowNamespace(refused, listener),
    };
  }
  const { matchLabels = {}, matchExpressions = [] } = selector ?? {};
  const keys = Object.keys(matchLabels);
  const canLabel = keys[0] && !matchExpressions[0] && !keys.includes('kubernetes.io/metadata.name');
  const wanted = code(selectorText(selector));
  return {
    field,
    en: `the listener ${name} allows routes only from Namespaces with ${wanted}.`,
    ko: `리스너 ${name}[은/는] ${wanted}에 맞는 Namespace의 라우트만 받습니다.`,
    action: canLabel ? labelNamespace(route.namespace, matchLabels) : undefined,
  };
}

function noHostname({ route, asked }: Refused): Explanation {
  const { hostnames = [] } = route.object.spec;
  const offered = [...new Set(asked.flatMap((l) => l.hostname ?? []))];
  const [own, theirs] = [code(hostnames.join(', ')), code(offered.join(', '))];
  const isClear = hostnames.length === 1 && !offered[0]?.startsWith('*');
  return {
    field: ['spec', 'hostnames'],
    en: `the route is for ${own}, but the Gateway listens for ${theirs}.`,
    ko: `라우트의 호스트는 ${own}인데 리스너의 호스트는 ${theirs}입니다.`,
    action: isClear ? useValue(route.key, [['spec', 'hostnames', 0]], only(offered)) : undefined,
  };
}

function unsupported({ attachment }: Refused): Explanation {
  const features = plain(attachment.failure!.message.replace('not modelled: ', ''));
  return {
    field: ['spec', 'rules'],
    en: `Kubarium does not model ${features}.`,
    ko: `Kubarium이 모델링하지 않는 기능을 씁니다: ${features}.`,
  };
}

const BY_REASON: Readonly<Record<string, (refused: Refused) => Explanation>> = {
  NoMatchingParent: noListener,
  NotAllowedByListeners: notAllowed,
  NoMatchingListenerHostname: noHostname,
};

function notAccepted(reason: string, { en, ko }: Worded): Worded {
  return {
    en: `**Not accepted:** ${en} ${code(reason)}`,
    ko: `**수락되지 않았습니다.** ${ko} ${code(reason)}`,
  };
}

function faultOf(route: RouteSubject, attachment: Attachment): Fault | undefined {
  const { failure, parentRef } = attachment;
  if (!failure) return undefined;
  const gateway = route.objects.gateway(attachment.gateway)!;
  const asked = gateway.spec.listeners.filter(
    (l) => (parentRef.sectionName ?? l.name) === l.name && (parentRef.port ?? l.port) === l.port,
  );
  const at = ['spec', 'parentRefs', route.object.spec.parentRefs!.indexOf(parentRef)];
  const explain = BY_REASON[failure.reason] ?? unsupported;
  const { en, ko, ...fault } = explain({ route, attachment, gateway, asked, at });
  return { ...fault, says: notAccepted(failure.reason, { en, ko }) };
}

/** Returns what the controller of a real cluster says of a reference. */
function reportedFault({ object }: RouteSubject, ref: ParentReference): Fault | undefined {
  const failure = parentFailure(object, ref);
  if (!failure) return undefined;
  const why = plain(failure.message ?? '', MESSAGE_MAX);
  const field = ['spec', 'parentRefs', object.spec.parentRefs!.indexOf(ref)];
  return { field, says: notAccepted(failure.reason ?? '', { en: why, ko: why }) };
}

export const routeNotAccepted: Rule<'route'> = {
  id: 'route-not-accepted',
  of: 'route',
  find(route) {
    const { object, objects, evidence } = route;
    const attachments = evidence.hides('Namespace') ? [] : attachmentsOf(object, objects);
    return gatewayRefs(object).flatMap((ref) => {
      const own = attachments.find(({ parentRef }) => parentRef === ref);
      const fault = own ? faultOf(route, own) : evidence.isReal && reportedFault(route, ref);
      return fault ? { ...fault, other: `Gateway/${targetKey(object, ref)}` } : [];
    });
  },
};
