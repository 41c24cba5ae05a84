import type { Pod } from '../../../../engine/api/core/pod/fields.ts';
import type { Service } from '../../../../engine/api/core/service/fields.ts';
import { selects } from '../../../../engine/api/helpers/labelSelector.ts';
import type { NetworkPolicy } from '../../../../engine/api/networking/networkpolicy/fields.ts';
import { usesClusterDns } from '../../../../engine/runtime/netFiles.ts';
import { objectKey } from '../../../read/StoredObjects.ts';
import { addedRule, DNS_PORTS, peerFor, rulesOf } from '../../reach/allowingRule.ts';
import { breaksCalls, hostsInUse, isJudged } from '../calls.ts';
import { endings } from '../endings.ts';
import type { Evidence } from '../Evidence.ts';
import { callingPod, droppingPolicy, hasAddress, policyToBlame } from '../policies.ts';
import type { Rule } from '../Rule.ts';
import { DNS_SERVICE, ServiceSubject } from '../ServiceSubject.ts';
import { plain } from '../wording.ts';

/** Returns the policy that drops the queries of a Pod, and the peer that a rule would have to allow. */
function toServers(evidence: Evidence, from: Pod) {
  const dns = evidence.get<Service>(DNS_SERVICE);
  const servers = dns ? new ServiceSubject(evidence, dns).workloads.flatMap((x) => x.pods) : [];
  const to = servers.find(hasAddress);
  return {
    policy: to && droppingPolicy(evidence, { from, to, protocol: 'udp', dport: 53 }, 'egress'),
    peer: peerFor(servers, from.metadata?.namespace ?? ''),
  };
}

/** The labels and the port of the servers are unknown: it is certain only if no UDP may leave the Namespace. */
function toUnseenServers(evidence: Evidence, { metadata }: Pod) {
  const isolating = evidence
    .list<NetworkPolicy>('NetworkPolicy', metadata?.namespace)
    .filter(({ spec }) => spec?.policyTypes?.includes('Egress'))
    .filter(({ spec }) => selects(spec?.podSelector ?? {}, metadata?.labels));
  const mayLeave = isolating
    .flatMap((policy) => rulesOf(policy, 'egress'))
    .filter(({ ports }) => ports.length === 0 || ports.some((p) => p.protocol === 'UDP'))
    .some(({ peers }) => peers.length === 0 || peers.some((p) => p.namespaceSelector ?? p.ipBlock));
  return {
    policy: mayLeave ? undefined : policyToBlame(isolating, 'egress'),
    peer: { namespaceSelector: {} },
  };
}

export const policyDropsDns: Rule<'workload'> = {
  id: 'policy-drops-dns',
  of: 'workload',
  find(w) {
    const { evidence, name } = w;
    if (evidence.list('NetworkPolicy', w.namespace).length === 0) return [];
    const isObserved = evidence.callsOf(w.object).some((call) => call.end === 'dns dropped');
    const needsDns =
      usesClusterDns({ spec: w.spec }) &&
      !w.spec.hostNetwork &&
      hostsInUse(w).some((named) => isJudged(w, named));
    if (!isObserved && !needsDns) return [];
    const from = w.wantsPods || w.callers.length > 0 ? callingPod(w) : undefined;
    if (!from) return [];
    const judge = evidence.hides('Service', 'kube-system') ? toUnseenServers : toServers;
    const { policy, peer } = judge(evidence, from);
    if (!policy) return [];
    // The API does not show whether the network of a real cluster enforces policies.
    const [en, ko] = evidence.isReal
      ? ['is not allowed to', '조회하도록 허용되지 않습니다']
      : ['cannot', '조회할 수 없습니다'];
    const by = plain(policy.metadata?.name ?? '');
    const says = {
      en: `**${name} ${en} resolve DNS names:** the NetworkPolicy ${by} blocks port 53.`,
      ko: `**${name}[이/가] 이름을 ${ko}.** NetworkPolicy ${by}[이/가] 53번 포트를 막습니다.`,
    };
    const edit = addedRule(policy, { direction: 'egress', peers: [peer!], ports: DNS_PORTS });
    const isBackingOff = w.replacesPods && endings(w).length > 0;
    const remedy = { ...edit, ...(isBackingOff && { restart: w.key }) };
    const action = { button: { en: 'Allow DNS', ko: 'DNS 허용하기' }, remedy };
    const place = { object: objectKey(policy), field: ['spec', 'egress'], other: DNS_SERVICE };
    const breaks = [`dns ${w.key}`, ...(breaksCalls(w, isObserved).breaks ?? [])];
    return [{ ...place, says, pods: w.callers, action, breaks }];
  },
};
