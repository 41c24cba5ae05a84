import type { Fault, Rule } from '../Rule.ts';
import { writtenAt } from '../times.ts';
import { code, MESSAGE_MAX, plain } from '../wording.ts';

/** The time that the load balancer of a real cluster has to give an address. */
const ADDRESS_S = 300;

const PENDING: Fault = {
  field: ['spec', 'type'],
  says: {
    en: `**No load balancer has assigned an address after ${ADDRESS_S / 60} minutes.** Local clusters have no load balancer by default.`,
    ko: `**${ADDRESS_S / 60}분 동안 주소를 할당한 로드 밸런서가 없습니다.** 로컬 클러스터에는 기본적으로 로드 밸런서가 없습니다.`,
  },
  breaks: [],
};

function reported(message = ''): Fault {
  const why = plain(message.replace(/^Error syncing load balancer: /, ''), MESSAGE_MAX);
  const says = {
    en: `**The load balancer cannot assign an address:** ${why}`,
    ko: `**로드 밸런서가 주소를 할당하지 못합니다.** ${why}`,
  };
  return { ...PENDING, says };
}

function unservedClass(object: string, name: string): Fault {
  const field = ['spec', 'loadBalancerClass'];
  return {
    field,
    says: {
      en: `**No load balancer assigns addresses** for the class ${code(name)}.`,
      ko: `이 클러스터에는 ${code(name)} 클래스에 **외부 주소를 할당하는 곳이 없습니다.**`,
    },
    action: {
      button: { en: 'Use the default', ko: '기본값 사용하기' },
      remedy: { do: 'edit', object, edits: [{ op: 'remove', path: field }], recreate: true },
    },
    breaks: [],
  };
}

export const loadBalancerNoAddress: Rule<'service'> = {
  id: 'load-balancer-no-address',
  of: 'service',
  tone: 'amber',
  find({ spec, object, evidence, key }) {
    if (spec.type !== 'LoadBalancer' || object.status?.loadBalancer?.ingress?.length) return [];
    const mayCome = evidence.isReal && !evidence.hasPassed(writtenAt(object), ADDRESS_S);
    if (spec.loadBalancerClass !== undefined)
      return mayCome ? [] : [unservedClass(key, spec.loadBalancerClass)];
    const [failure] = evidence.events(object, 'SyncLoadBalancerFailed');
    if (!failure) return evidence.isReal && !mayCome ? [PENDING] : [];
    if (evidence.isReal) return [reported(failure.message)];
    const address = spec.loadBalancerIP ? code(spec.loadBalancerIP) : '';
    const says = {
      en: `**The load balancer ${address ? `cannot assign the address ${address}` : 'has no free address'}.**`,
      ko: `**로드 밸런서가 주소${address ? ` ${address}[을/를]` : '를'} 할당할 수 없습니다.**`,
    };
    return [{ field: ['spec', address ? 'loadBalancerIP' : 'type'], says, breaks: [] }];
  },
};
