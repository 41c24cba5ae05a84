import { roomOf } from '../../../../engine/scheduler/why/rooms.ts';
import type { Worded } from '../../../../protocol/problems.ts';
import { unitOf } from '../../rulings/amounts.ts';
import type { RefusedNodes } from '../../rulings/NodeRefusal.ts';
import { amountText } from '../nodeRoom.ts';
import { code, counted } from '../wording.ts';
import type { Clause, Placing } from './Clause.ts';
import { listedNames } from '../listed.ts';
import { nodeList } from './Clause.ts';

/** Returns `2 CPUs` or `1Gi of memory`. The Korean text has the particle of a subject. */
export function amountWords(amount: number, resource: string): Worded {
  const n = amountText(amount, resource);
  if (resource === 'cpu') return { en: `${n} CPU${amount === 1 ? '' : 's'}`, ko: `CPU ${n}개가` };
  if (resource === 'memory') return { en: `${n} of memory`, ko: `메모리 ${n}가` };
  const ko = `${code(resource)} ${koreanAmount(amount, resource)}가`;
  return { en: `${n}${n.endsWith('i') ? ' of' : ''} ${code(resource)}`, ko };
}

/** Returns an amount with the Korean counter, unless it has a unit. */
export function koreanAmount(amount: number, resource: string): string {
  return amountText(amount, resource).replace(/\d$/, '$&개');
}

function podCount({ w }: Placing, { on }: RefusedNodes): Clause {
  const { en, ko, verb } = nodeList(on);
  const limits = new Set(on.map(({ allocatable }) => allocatable.pods));
  const most = listedNames([...limits].map(String));
  const pods = limits.size === 1 ? counted(on[0]!.allocatable.pods, 'Pod') : `${most.en} Pods`;
  const head = {
    en: `${en} ${verb('has reached its', 'have reached their')} limit of ${pods}.`,
    ko: `${ko}[은/는] Pod 수 한도(${most.ko}개)에 도달했습니다.`,
  };
  const isScaled = 'replicas' in (w.object.spec ?? {}) && w.pods.some(({ spec }) => spec?.nodeName);
  return { head, field: isScaled ? ['spec', 'replicas'] : [] };
}

/** Explains nodes that have too little of a resource left. */
export function roomClause(placing: Placing, refusal: RefusedNodes): Clause {
  const { on, subject: resource } = refusal;
  if (resource === 'pods') return podCount(placing, refusal);
  const { en, ko, verb } = nodeList(on);
  const rooms = on.map((node) => roomOf(placing.trial.findings.pod, node, resource));
  if (rooms.every(({ has }) => has === 0)) {
    const head = {
      en: `${en} ${verb('offers', 'offer')} no ${code(resource)}.`,
      ko: `${ko}에는 ${code(resource)} 리소스가 없습니다.`,
    };
    return { head };
  }
  const most = Math.max(0, ...rooms.map(({ has, taken }) => has - taken)) / unitOf(resource);
  const wanted = amountWords(rooms[0]!.asks / unitOf(resource), resource);
  const head = {
    en: `${en} ${verb('does', 'do')} not have ${wanted.en} free; ${verb('it has', 'the most is')} ${amountText(most, resource)}.`,
    ko: `${ko}에는 ${wanted.ko} 남아 있지 않습니다(${verb('남은 양', '최대')} ${koreanAmount(most, resource)}).`,
  };
  return { head };
}
