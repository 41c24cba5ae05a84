import type { Node } from '../../../../engine/api/core/node/fields.ts';
import type { Pod } from '../../../../engine/api/core/pod/fields.ts';
import { matchesNode } from '../../../../engine/api/helpers/nodeAffinity.ts';
import { untoleratedTaint } from '../../../../engine/api/helpers/tolerates.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import type { Worded } from '../../../../protocol/problems.ts';
import { statusOf } from '../../../rows/nodeRow.ts';
import type { NodeRefusal } from '../../rulings/NodeRefusal.ts';
import { holdersOf } from '../../storage/claimFacts.ts';
import {
  admittingNodes,
  bindingOf,
  claimKeysOf,
  nodesReaching,
} from '../../storage/StorageLookup.ts';
import { volumeHome } from '../../storage/volumeHome.ts';
import type { Evidence } from '../Evidence.ts';
import type { Fault } from '../Rule.ts';
import { code, plain } from '../wording.ts';
import type { WorkloadSubject } from '../WorkloadSubject.ts';
import { volumeField } from './claimField.ts';

/** Returns why the scheduler has refused a node, if that is known. */
type RefusalOf = (node: string) => Worded | undefined;

function whyNot({ spec = {} }: Pod, node: Node, refusalOf: RefusalOf): Worded {
  const name = node.metadata?.name ?? '';
  const taint = untoleratedTaint(node.spec?.taints, spec.tolerations)?.key;
  if (statusOf(node) !== 'Ready')
    return { en: `${name} is down.`, ko: `${name} 노드는 응답하지 않습니다.` };
  if (node.spec?.unschedulable)
    return { en: `${name} is cordoned.`, ko: `${name} 노드는 새 Pod를 받지 않습니다(cordon).` };
  if (!matchesNode(spec, node))
    return {
      en: `The Pod’s node selector or affinity excludes ${name}.`,
      ko: `Pod의 노드 셀렉터나 어피니티가 ${name} 노드를 제외합니다.`,
    };
  if (taint)
    return {
      en: `${name} has the taint ${code(taint)}.`,
      ko: `${name} 노드에는 ${code(taint)} 테인트가 있습니다.`,
    };
  return (
    refusalOf(name) ?? {
      en: `The Pod does not fit on ${name}.`,
      ko: `${name} 노드에는 이 Pod가 들어가지 못합니다.`,
    }
  );
}

/** No field is wrong if the volume's nodes are down. */
function tiedDown(evidence: Evidence, pod: Pod, key: string, refusalOf: RefusalOf) {
  const { volume } = bindingOf(evidence, key);
  const { node, zone } = volume ? volumeHome(volume) : {};
  if (!volume?.spec?.nodeAffinity || !(node || zone)) return undefined;
  const [claim, place] = [code(parseKey(key).name), plain(zone || node!)];
  const reached = nodesReaching(volume, evidence.nodes()).filter(
    ({ spec }) => node || !spec?.taints?.some((taint) => taint.key?.endsWith('/control-plane')),
  );
  const whys = reached.slice(0, 2).map((one) => whyNot(pod, one, refusalOf));
  const none = zone
    ? { en: 'That zone has no worker node.', ko: '그 존에는 워커 노드가 없습니다.' }
    : { en: 'There is no such node.', ko: '그런 노드는 없습니다.' };
  const lead = zone
    ? {
        en: `**The disk of ${claim} cannot leave the zone ${place}.**`,
        ko: `**${claim}의 디스크는 ${place} 존을 벗어날 수 없습니다.**`,
      }
    : {
        en: `**The volume of ${claim} exists only on ${place}.**`,
        ko: `**${claim}의 볼륨은 ${place} 노드에만 있습니다.**`,
      };
  const parts = [lead, ...(whys.length > 0 ? whys : [none])];
  const isOutage = reached.length > 0 && reached.every((one) => statusOf(one) !== 'Ready');
  if (isOutage && zone)
    parts.push({
      en: 'Restore or add a node in that zone.',
      ko: '그 존의 노드를 복구하거나 새로 추가하세요.',
    });
  return {
    isOutage,
    says: { en: parts.map(({ en }) => en).join(' '), ko: parts.map(({ ko }) => ko).join(' ') },
  };
}

function inUse(evidence: Evidence, key: string): Worded | undefined {
  const [holder] = holdersOf(evidence, key);
  const { claim } = bindingOf(evidence, key);
  if (!holder || !claim?.spec?.accessModes?.includes('ReadWriteOncePod')) return undefined;
  const [name, user] = [code(parseKey(key).name), holder.metadata?.name];
  return {
    en: `**The claim ${name} is ReadWriteOncePod,** and the Pod ${user} already uses it.`,
    ko: `**PVC ${name}[은/는] ReadWriteOncePod인데,** Pod ${user}[이/가] 이미 쓰고 있습니다.`,
  };
}

/** Returns how a Bound claim keeps a Pod from every node, if the scheduler blames one. */
export function volumeObstacle(
  w: WorkloadSubject,
  pod: Pod,
  kinds: readonly NodeRefusal['kind'][],
  refusalOf: RefusalOf,
): Pick<Fault, 'field' | 'says' | 'storage'> | undefined {
  const { evidence } = w;
  const isTied = kinds.includes('volumeAffinity') && !evidence.hides('Node');
  if (!isTied && !kinds.includes('volumeInUse')) return undefined;
  const faults = claimKeysOf(pod).flatMap((key) => {
    const tie = isTied ? tiedDown(evidence, pod, key, refusalOf) : undefined;
    const says = inUse(evidence, key) ?? tie?.says;
    return says ? { field: tie?.isOutage ? [] : volumeField(w, pod, key), says, storage: key } : [];
  });
  const isHopeless = ({ storage }: (typeof faults)[number]): boolean => {
    const { volume = {} } = bindingOf(evidence, storage);
    return nodesReaching(volume, admittingNodes(evidence, pod)).length === 0;
  };
  return faults.find(isHopeless) ?? faults[0];
}
