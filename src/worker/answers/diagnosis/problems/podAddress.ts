import type { Service } from '../../../../engine/api/core/service/fields.ts';
import { templateOf } from '../../../../engine/api/helpers/podTemplate.ts';
import { hostsIn } from '../../../../engine/runtime/calls/hostsIn.ts';
import { meantBy } from '../../../../engine/runtime/calls/meantBy.ts';
import { mayBeCalled } from '../../../../engine/runtime/calls/mentions.ts';
import type { PodText } from '../../../../engine/runtime/calls/podTexts.ts';
import { schemePort } from '../../../../engine/runtime/calls/protocols.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import { placeOf } from '../calls.ts';
import { replaceHost } from '../hostRemedies.ts';
import type { Fault, Rule } from '../Rule.ts';
import { code, plain } from '../wording.ts';
import type { WorkloadSubject } from '../WorkloadSubject.ts';

/** An address in the Pod range of Kubarium, kind, minikube and Flannel, other than a network or a node's bridge. */
const POD_ADDRESS = /(?<![\w.])10\.244\.\d{1,3}\.(?![01]\b)\d{1,3}(?![\w.]|\/\d\d?\b)/;

function faultIn(w: WorkloadSubject, { text, ...place }: PodText): Fault | [] {
  const [address] = POD_ADDRESS.exec(text) ?? [];
  const variable = place.how === 'env' ? place.where : '';
  if (address === undefined || !mayBeCalled(variable)) return [];
  // Like localhost, the address tells nothing of its server, so the port and the variable must.
  const word = hostsIn(text.replace(POD_ADDRESS, 'localhost'), variable).find(
    ({ host, key }) => host === 'localhost' && mayBeCalled(key),
  );
  if (!word) return [];
  const mention = { ...place, ...word, port: word.port || schemePort(word.scheme) };
  const { evidence, namespace } = w;
  const meant = meantBy(
    { objects: evidence, namespace, template: templateOf(w.object) ?? {} },
    mention,
  );
  const service = meant && parseKey(meant.object).name;
  const named = { ...mention, host: address, service: '', calledPort: 0 };
  const isSecret = place.holder.startsWith('Secret/');
  const where = plain(place.where.slice(place.where.lastIndexOf('/') + 1));
  const shown = isSecret ? '' : ` ${address}`;
  const advice = service
    ? { en: `the Service ${code(service)}`, ko: `Service ${code(service)}[을/를]` }
    : { en: 'the name of a Service', ko: 'Service의 이름을' };
  const says = {
    en: `**${where} has the Pod address${shown},** which changes when that Pod is replaced. Use ${advice.en} instead.`,
    ko: `**${where}에 Pod의 주소${shown}[이/가] 적혀 있습니다.** 이 주소는 Pod가 교체되면 바뀝니다. 대신 ${advice.ko} 쓰세요.`,
  };
  const { spec } = (meant && evidence.get<Service>(meant.object)) ?? {};
  const hasPort = mention.port === 0 || spec?.ports?.some(({ port }) => port === mention.port);
  const action = service && hasPort && !isSecret ? replaceHost(w, named, service) : undefined;
  return { ...placeOf(w, named), says, action, breaks: [] };
}

/** A setting names a host by a Pod's IP address. Test Pods of `kubectl run` are exempt. */
export const podAddress: Rule<'workload'> = {
  id: 'pod-address',
  of: 'workload',
  tone: 'amber',
  find: (w) =>
    w.isByHand || w.evidence.isReal || !w.wantsPods
      ? []
      : w.texts.flatMap((text) => faultIn(w, text)),
};
