import type { EndpointSlice } from '../../../../engine/api/discovery/endpointslice/fields.ts';
import { topologyAnnotation } from '../../../../engine/controllers/endpointslice/topologyMode.ts';
import type { Worded } from '../../../../protocol/problems.ts';
import type { Rule } from '../Rule.ts';
import { code, counted, followedBy, MESSAGE_MAX, plain } from '../wording.ts';
import { isReady } from '../WorkloadSubject.ts';

/** Words the controller's Event. */
function causeIn(message: string): Worded {
  const [, endpoints, zones] = /\((\d+) endpoints, (\d+) zones\)/.exec(message) ?? [];
  if (endpoints === undefined) {
    const reason = plain(message.replace(/, addressType.*/, ''), MESSAGE_MAX);
    return { en: `${reason}.`, ko: reason };
  }
  return {
    en: `${counted(Number(endpoints), 'ready endpoint')} cannot be divided among ${zones} zones in proportion to their CPU.`,
    ko: `준비된 엔드포인트 ${endpoints}개를 존 ${zones}개에 CPU 비율대로 나눌 수 없습니다.`,
  };
}

/** A Service asks for topology aware routing, but its EndpointSlices have no zone hints. */
export const topologyHintsOff: Rule<'service'> = {
  id: 'topology-hints-off',
  of: 'service',
  tone: 'amber',
  find(service) {
    const { evidence, object, name, key } = service;
    const annotation = topologyAnnotation(object);
    const [event] = annotation ? evidence.events(object, 'TopologyAwareHintsDisabled') : [];
    if (!annotation || !event) return [];
    const ready = evidence
      .ownedBy<EndpointSlice>(object, 'EndpointSlice')
      .flatMap(({ endpoints }) => endpoints?.filter((e) => e.conditions?.ready) ?? []);
    const isSettled = service.workloads.every((w) => w.lacking === 0 && w.allPods.every(isReady));
    if (!isSettled || ready.length === 0 || ready.some(({ hints }) => hints)) return [];
    const lead = {
      en: `**The annotation ${code(annotation)} has no effect now,** so calls to ${name} go to all zones.`,
      ko: `**${code(annotation)} 어노테이션이 지금은 효과가 없어** ${name} 호출이 모든 존으로 갑니다.`,
    };
    const field = ['metadata', 'annotations', annotation];
    const edits = [
      { op: 'remove', path: field },
      { op: 'set', path: ['spec', 'trafficDistribution'], value: 'PreferSameZone' },
    ] as const;
    const button = { en: 'Use PreferSameZone', ko: 'PreferSameZone으로 바꾸기' };
    const says = followedBy(lead, causeIn(event.message ?? ''));
    const remedy = { do: 'edit', object: key, edits } as const;
    return [{ field, says, action: { button, remedy }, breaks: [] }];
  },
};
