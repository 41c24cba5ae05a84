import type { NodeInfo } from '../../../../engine/scheduler/framework/NodeInfo.ts';
import type { Worded } from '../../../../protocol/problems.ts';
import type { RefusedNodes, Trial } from '../../rulings/NodeRefusal.ts';
import type { Fault } from '../Rule.ts';
import { counted, followedBy } from '../wording.ts';
import type { WorkloadSubject } from '../WorkloadSubject.ts';
import { antiAffinityClause, podAffinityClause, repelledClause } from './affinityClauses.ts';
import type { Clause, Placing } from './Clause.ts';
import { bold } from './Clause.ts';
import {
  cordonClause,
  otherClause,
  portClause,
  taintClause,
  unselectedClause,
} from './nodeClauses.ts';
import { roomClause } from './roomClause.ts';
import { spreadClause, spreadLabelClause } from './spreadClauses.ts';

/** The most reasons that follow that of the closest nodes. */
const FOLLOWING_MAX = 3;

type Explain = (placing: Placing, refusal: RefusedNodes) => Clause | undefined;

const CLAUSES: Partial<Record<RefusedNodes['kind'], Explain>> = {
  resources: roomClause,
  taint: taintClause,
  cordon: cordonClause,
  selector: unselectedClause,
  nodeAffinity: unselectedClause,
  pinned: unselectedClause,
  port: portClause,
  spread: spreadClause,
  spreadLabel: spreadLabelClause,
  podAffinity: podAffinityClause,
  antiAffinity: antiAffinityClause,
  repelled: repelledClause,
};

function clauseOf(placing: Placing, refusal: RefusedNodes): Clause {
  const clause = CLAUSES[refusal.kind]?.(placing, refusal) ?? otherClause(placing, refusal);
  const field = clause.field ?? refusal.field;
  return field ? { ...clause, field } : clause;
}

function placingOf(w: WorkloadSubject, trial: Trial): Placing {
  return { w, trial, nodes: [...new Set(trial.refusals.flatMap(({ on }) => on))] };
}

function clausesAbout(placing: Placing, isMeant: (node: NodeInfo) => boolean, but?: RefusedNodes) {
  const all = placing.trial.refusals
    .filter((refusal) => refusal !== but)
    .map((refusal) => ({ ...refusal, on: refusal.on.filter(isMeant) }))
    .filter(({ on }) => on.length > 0);
  const told = all.slice(0, FOLLOWING_MAX);
  const clauses = told.map((refusal) => clauseOf(placing, refusal));
  const rest = new Set(all.flatMap(({ on }) => on));
  for (const node of [...told, ...(but ? [but] : [])].flatMap(({ on }) => on)) rest.delete(node);
  const head = {
    en: `${counted(rest.size, 'more node')} ${rest.size === 1 ? 'is' : 'are'} ruled out for other reasons.`,
    ko: `그 밖의 노드 ${rest.size}개는 다른 이유로 제외됩니다.`,
  };
  return rest.size > 0 ? [...clauses, { head }] : clauses;
}

/** Says why the scheduler has refused some of the nodes. */
export function refusalSentences(
  w: WorkloadSubject,
  trial: Trial,
  isMeant: (node: NodeInfo) => boolean,
): readonly Worded[] {
  return clausesAbout(placingOf(w, trial), isMeant).map(({ head }) => head);
}

/** Says what the filter has counted that refused the closest nodes, and what rules out the others that matter. */
export function explainTrial(w: WorkloadSubject, trial: Trial, closest: RefusedNodes): Fault {
  const placing = placingOf(w, trial);
  const lead = clauseOf(placing, closest);
  const { details = [], field = [], others = () => true, last, selector } = lead;
  const following: readonly Clause[] = clausesAbout(placing, others, closest);
  const sentences = [bold(lead.head), ...details, ...following.map(({ head }) => head)];
  // The taint of the control plane is rarely the mistake.
  const isUsual = (clause: Clause) => clause.field?.at(-1) === 'tolerations' && !clause.details;
  const counterparts = [
    ...(lead.counterparts ?? []),
    ...following.flatMap((one) =>
      one.field?.length && !isUsual(one) ? { object: w.key, field: one.field } : [],
    ),
  ];
  const says = [...sentences, ...(last ? [last] : [])].reduce(followedBy);
  return { says, field, counterparts, ...(selector && { selector }) };
}
