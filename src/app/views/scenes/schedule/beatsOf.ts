import type { Finding } from '../../../../engine/scheduler/why/Finding.ts';
import type { ShownPod } from '../../../../protocol/scheduling.ts';
import { computedKey } from '../../../base/kit/translate.ts';
import type { Beat } from '../../../base/stores/Scene.ts';
import type { HopParams } from '../../../base/story/Hop.ts';
import { amountText, resourceName } from './amountText.ts';
import type { NodeResult, Picture } from './Picture.ts';
import {
  groupsOf,
  hasRule,
  isReserved,
  laterRefusal,
  shortfall,
  toleratedNode,
} from './Picture.ts';
import { shownName } from './podName.ts';
import { ruleWords } from './ruleWords.ts';
import { winningReason } from './scores.ts';
import type { Show, Step } from './Show.ts';

const MS: Readonly<Record<Step, number>> = {
  filter: 2600,
  score: 1800,
  choose: 2800,
  bind: 2300,
  second: 3200,
  rest: 2200,
  pending: 3200,
  preempt: 3600,
};
/** The time for a caption that names a rule. */
const RULE_MS = 3800;
const NAME_MAX = 22;

/** A caption's key and its parameters. */
type Sentence = readonly [key: string, params?: HopParams];

/** Returns the most frequent refusal: by the Pod's own rules, else on the workers, else anywhere. */
function mainRefusal(picture: Picture): Finding<ShownPod> | undefined {
  const refused = groupsOf(picture).flatMap((g) => (g.nodes[0]!.refusal ? [g.nodes[0]!] : []));
  const byRule = refused.find((n) =>
    picture.requires.some((r) => r.kind === n.refusal!.finding.kind),
  );
  return (byRule ?? refused.find((n) => !n.controlPlane) ?? refused[0])?.refusal?.finding;
}

/** Returns the kind of a refusal with what it names. Among several rules of a kind, it finds the broken one. */
function refusalWords({ requires }: Picture, finding: Finding<ShownPod> | undefined) {
  if (!finding || isReserved(finding))
    return ruleWords({ kind: finding ? 'reserved' : 'other', subject: '' });
  const { kind, pods } = finding;
  const subject = kind === 'repelled' ? (pods?.[0]?.workload ?? '') : finding.subject;
  const own = requires.filter((rule) => rule.kind === kind);
  const broken = own.find((rule) => [rule.subject, rule.topologyKey].includes(subject)) ?? own[0];
  // Of these, the finding names the one label or port that the node lacks.
  if (broken && kind !== 'port' && kind !== 'selector') return ruleWords(broken);
  return ruleWords({ kind: subject === '' && kind !== 'cordon' ? 'other' : kind, subject });
}

const mainReason = (picture: Picture) => refusalWords(picture, mainRefusal(picture));

const toleratedTaint = (node: NodeResult | undefined) =>
  ruleWords({ kind: 'taint', subject: node?.facts?.tolerated[0] ?? '' });

function filterSentence(picture: Picture): Sentence {
  const { nodes, ranked } = picture;
  const count = (verdict: NodeResult['verdict']) =>
    nodes.filter((n) => n.verdict === verdict).length;
  const [out, unseen] = [count('refused'), count('unseen')];
  if (unseen > 0) return ['filter.enough', { count: ranked.length, unseen }];
  const reason = mainReason(picture);
  const tolerated = toleratedNode(picture);
  if (tolerated && (out === 0 || reason.kind === 'reserved'))
    return ['filter.tolerated', { tolerated: tolerated.name, ...toleratedTaint(tolerated) }];
  if (out === 0) return ['filter.all', { count: nodes.length }];
  return ['filter', { out, nodes: nodes.length, ...reason }];
}

function scoreSentence({ ranked: { length: count }, prefers: [rule] }: Picture): Sentence {
  return rule ? ['score.rule', { count, ...ruleWords(rule) }] : ['score', { count }];
}

function chooseSentence({ ranked: [winner, next], spreadKeys }: Picture): Sentence {
  const { total, lead, reason } = winner!.score!;
  if (!reason) return [spreadKeys.length > 0 ? 'choose.tie.spread' : 'choose.tie', { total }];
  return ['choose', { count: lead, other: next?.name ?? '', why: winningReason(reason) }];
}

/** Names a rule that the filter's caption has not, such as one that affects only later replicas. */
function bindSentence(picture: Picture): Sentence {
  const { winner, requires, prefers } = picture;
  const isTold = filterSentence(picture)[0] === 'filter.tolerated';
  const told = [mainReason(picture).kind, isTold && 'toleration'];
  const rule = requires.find(({ kind }) => !told.includes(kind));
  if (!isTold && winner?.facts?.tolerated.length && (!rule || rule.kind === 'toleration'))
    return ['bind.rule', toleratedTaint(winner)];
  if (rule) return ['bind.rule', ruleWords(rule)];
  if (!winner?.score) return prefers[0] ? ['bind.only.rule', ruleWords(prefers[0])] : ['bind.only'];
  return [winner.score.reason ? 'bind' : 'bind.drawn'];
}

/** Names the filter that now rules out the first Pod's node, or spreading if that cost it points. */
function secondSentence(first: Picture, second: Picture): Sentence {
  const { nodes, winner } = second;
  const next = winner?.name ?? '';
  const refusal = laterRefusal(first, second);
  if (refusal) {
    const key = refusal.kind === 'spread' ? 'second.constraint' : 'second.refused';
    return [key, { next, ...refusalWords(second, refusal) }];
  }
  const used = nodes.find((n) => n.name === first.winner?.name);
  const spreads =
    used?.score?.rows.some(({ topic, lead }) => topic === 'spread' && lead < 0) && used !== winner;
  return [spreads ? 'second.spread' : 'second', { next }];
}

function restSentence({ first, explained, flights }: Show): Sentence {
  if (flights.length === 0) return ['rest.kubelet', { node: explained.at(-1)!.node }];
  const { pod, node } = flights[0]!;
  if (flights.length === 1) return ['rest.single', { pod: shownName(pod, NAME_MAX), node }];
  const label = ruleWords({
    kind: 'spread',
    subject: '',
    topologyKey: first.spreadKeys[0] ?? '',
  }).topology;
  const areReplicas = flights.every((f) => f.pod.owner !== '' && f.pod.owner === first.pod.owner);
  const count = flights.length;
  return label && areReplicas ? ['rest.spread', { count, label }] : ['rest', { count }];
}

function pendingSentence({ first, waiting: count, fixes: [fix] }: Show): Sentence {
  const reason = mainReason(first);
  if (reason.kind === 'gate') return ['gated', reason];
  const finding = first.nodes.find((n) => n.name === fix?.node)?.refusal?.finding;
  if (!fix || finding?.subject !== fix.change.what || shortfall(finding) <= 0)
    return ['pending', { count, ...reason }];
  const short = amountText(finding.subject, shortfall(finding));
  const params = { count, short, name: resourceName(finding.subject) };
  const equal = first.nodes.filter(
    ({ refusal }) =>
      refusal?.finding.subject === finding.subject &&
      shortfall(refusal.finding) === shortfall(finding),
  );
  if (equal.length > 1) return ['pending.equal', { ...params, nodes: equal.length }];
  return ['pending.short', { ...params, node: fix.node }];
}

function preemptSentence({ nodes, requires }: Picture): Sentence {
  const { name, victims } = nodes.find((n) => n.victims.length > 0)!;
  const params = { node: name, count: victims.length };
  const rule = requires.find(({ kind }) => kind === 'priority');
  return rule ? ['preempt.class', { ...params, ...ruleWords(rule) }] : ['preempt', params];
}

const SENTENCES: Readonly<Record<Step, (show: Show) => Sentence>> = {
  filter: ({ first }) => filterSentence(first),
  score: ({ first }) => scoreSentence(first),
  choose: ({ first }) => chooseSentence(first),
  bind: ({ first }) => bindSentence(first),
  second: ({ first, second = first }) => secondSentence(first, second),
  rest: restSentence,
  pending: pendingSentence,
  preempt: ({ first }) => preemptSentence(first),
};

/** Refusals that say nothing about the Pod's manifest. */
const OF_CLUSTER = new Set(['taint', 'cordon', 'repelled']);
/** Points that every Pod gets. */
const USUAL_POINTS = new Set<string | undefined>([undefined, 'room', 'balance', 'image', 'spread']);

/** Returns the steps that would look much the same for any Pod. */
function commonSteps(picture: Picture): readonly Step[] {
  const { nodes, winner, prefers, requests } = picture;
  const isPlain = !hasRule(picture);
  const filters = nodes.some(
    ({ refusal }) =>
      refusal && !isReserved(refusal.finding) && (isPlain || !OF_CLUSTER.has(refusal.finding.kind)),
  );
  const topic = winner?.score?.reason?.topic;
  const byRequests = isPlain && !filters && topic && requests.milliCPU + requests.memory > 0;
  const steps: Step[] = filters || toleratedNode(picture) ? [] : ['filter'];
  if (prefers.length > 0) return steps;
  return byRequests || !USUAL_POINTS.has(topic)
    ? [...steps, 'score']
    : [...steps, 'score', 'choose'];
}

/** Returns the name, caption and duration of each step. */
export function beatsOf(show: Show): readonly Beat[] {
  const { pod, winner } = show.first;
  const common = commonSteps(show.first);
  const names = { pod: shownName(pod, NAME_MAX), workload: pod.workload, node: winner?.name ?? '' };
  return show.steps.map((step) => {
    const [key, params] = SENTENCES[step](show);
    return {
      name: `schedule:step.${step}`,
      caption: computedKey(`schedule:say.${key}`),
      params: { ...names, ...params },
      ms: params?.['subject'] ? Math.max(RULE_MS, MS[step]) : MS[step],
      ...(common.includes(step) && { common: { topic: step, delays: hasRule(show.first) } }),
      ...(!winner && { result: 'waiting' as const }),
    };
  });
}
