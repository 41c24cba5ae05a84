import type { Effects, RuleName, Ruling, WrittenField } from '../../../../protocol/effects.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import { groupedBy } from '../../../../engine/sim/groupedBy.ts';
import { isSystem } from '../../../base/stores/isSystem.ts';
import type { RuleFacts } from '../../../base/stores/RuleFacts.ts';

const ON_MAP: ReadonlySet<RuleName> = new Set([
  'priority',
  'nodeSelector',
  'taint',
  'room',
  'budget',
  'memoryLimit',
]);
/** More fields are only counted. */
const FIELDS_MAX = 2;
/** More deleted Pods would crowd out those that exist. */
const OUTLINES_MAX = 3;

/** What a Pod's tile shows of the open rule and of the last change. */
export interface PodFacts {
  readonly isNew?: boolean;
  readonly priority?: number;
  /** A budget has refused its eviction. */
  readonly isKept?: boolean;
}

/** All that the map draws of rules and changes. */
export interface MapMarks {
  /** The decision that is open. */
  readonly ruling: Ruling | undefined;
  /** By the Pod's key. */
  readonly pods: ReadonlyMap<string, PodFacts>;
  readonly deleted: Effects['deleted'];
  /** The changed fields that the map does not draw, each with the name of its object. */
  readonly fields: readonly (WrittenField & { readonly object: string })[];
  readonly moreFields: number;
}

const isOwnPod = ({ key }: { key: string }): boolean =>
  key.startsWith('Pod/') && !isSystem(parseKey(key).namespace);

/** Returns the decision that a still map opens: the last action's, or else one that still blocks a Pod. */
function mapRuling({ effects, blocking }: RuleFacts): Ruling | undefined {
  return [...(effects?.rulings ?? []), ...blocking].find(({ rule }) => ON_MAP.has(rule));
}

function podsOf(ruling: Ruling | undefined, effects: Effects | undefined): MapMarks['pods'] {
  const pods = new Map<string, PodFacts>();
  const add = (key: string, facts: PodFacts) => pods.set(key, { ...pods.get(key), ...facts });
  const created = effects?.created ?? [];
  const isNew = (key: string): boolean => created.some((one) => one.key === key);
  const preemptor = ruling?.rule === 'priority' && ruling.subject.key;
  // The Pods of a new workload are all new, which is no news.
  for (const pod of created.filter(isOwnPod))
    if (!isNew(pod.workload) || pod.key === preemptor) add(pod.key, { isNew: true });
  if (ruling?.rule === 'budget') add(ruling.subject.key, { isKept: true });
  if (ruling?.rule === 'priority') {
    const { victims, others } = ruling.found;
    for (const { key, priority } of [...victims, ...others]) add(key, { priority });
    add(ruling.subject.key, { priority: ruling.required.below });
  }
  return pods;
}

/** Returns the map's marks. Without `marksChanges`, changes are marked only beside the rule that the action met. */
export function mapMarks(facts: RuleFacts, marksChanges: boolean): MapMarks {
  const ruling = mapRuling(facts);
  const isRuled = ruling !== undefined && facts.effects?.rulings.includes(ruling);
  const effects = marksChanges || isRuled ? facts.effects : undefined;
  const deleted = (effects?.deleted ?? [])
    .filter((pod) => isOwnPod(pod) && pod.node !== '')
    // The Pods that a rollout has replaced would double a workload.
    .filter(({ why }) => why !== 'replaced' && why !== 'owner');
  // The map draws a node's labels, its taints and its cordon, but not that they were removed.
  const fields = (effects?.written ?? [])
    .filter(({ isDirect }) => isDirect)
    .flatMap(({ key, fields: own }) =>
      own
        .filter(({ after }) => !key.startsWith('Node/') || after === undefined)
        .map((one) => ({ ...one, object: parseKey(key).name })),
    );
  return {
    ruling,
    pods: podsOf(ruling, effects),
    deleted: [...groupedBy(deleted, ({ node }) => node).values()].flatMap((some) =>
      some.slice(0, OUTLINES_MAX),
    ),
    fields: fields.slice(0, FIELDS_MAX),
    moreFields: Math.max(0, fields.length - FIELDS_MAX),
  };
}
