import type { RuleName, Ruling, StandingRule, WrittenField } from '../../../../protocol/effects.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import type { Finding } from '../../../../protocol/problems.ts';
import type { DrawnRule, Say } from '../../../base/draw/rules/DrawnRule.ts';
import { drawRuling } from '../../../base/draw/rules/drawRuling.ts';
import { drawStanding, ruleId } from '../../../base/draw/rules/drawStanding.ts';
import { shortName } from '../../../base/kit/shortName.ts';
import type { RuleFacts } from '../../../base/stores/RuleFacts.ts';
import type { RuleRoom } from '../diagram/layout/Drawing.ts';
import { kindName } from '../diagram/layout/shelf.ts';

/** The rules of nodes are drawn on the map. */
const ON_MAP: ReadonlySet<RuleName> = new Set([
  'priority',
  'nodeSelector',
  'taint',
  'room',
  'memoryLimit',
]);

/** The most letters of a changed value. */
const VALUE_MAX = 16;

/** A rule of the diagram, with its decision and with the problem that it has caused. */
export interface DiagramRule {
  readonly rule: DrawnRule;
  readonly isOpen: boolean;
  readonly ruling?: Ruling | undefined;
  readonly problem?: Finding | undefined;
}

/** What the user has chosen, and which places the drawing has. */
interface Choice {
  /** The id of a rule, or ''. */
  readonly selected: string;
  /** The problem that the user went to. */
  readonly visited?: Finding | undefined;
  readonly isDrawn: (key: string) => boolean;
  /** Returns whether a tab would cover a neighbor or the mark of a change. */
  readonly covers: (tab: DrawnRule) => boolean;
}

/** The prefix `/` matches every request, so it decides nothing. */
function takesAll({ rule, required, outcome }: Ruling): boolean {
  return (
    rule === 'path' &&
    outcome === 'chosen' &&
    required.path === '/' &&
    required.pathType !== 'Exact'
  );
}

/** Returns the decisions that the diagram draws, those of the last action first. */
export function rulingsOf({ effects, blocking }: RuleFacts): readonly Ruling[] {
  return [...(effects?.rulings ?? []), ...blocking].filter(
    (one) => !ON_MAP.has(one.rule) && one.subject.attempt !== 'schedule' && !takesAll(one),
  );
}

/** Returns the facts without some decisions. */
export function withoutRulings(facts: RuleFacts, isOmitted: (one: Ruling) => boolean): RuleFacts {
  const { standing, blocking, effects } = facts;
  const kept = (all: readonly Ruling[]) => all.filter((one) => !isOmitted(one));
  return {
    standing,
    blocking: kept(blocking),
    effects: effects && { ...effects, rulings: kept(effects.rulings) },
  };
}

/** Returns the rule that the last action has edited, with its first changed field. */
function editedRule({ standing, effects }: RuleFacts) {
  const edited = standing.flatMap((rule) => {
    const { fields = [] } = effects?.written.find(({ key }) => key === rule.source) ?? {};
    const part = rule.rule === 'podSecurity' ? 'pod-security.' : 'spec.';
    const field = fields.find(({ path }) => path.includes(part));
    return field && rule.rule !== 'helm' ? { rule, field } : [];
  });
  return edited.at(0);
}

/** Returns a rule with the mark of its changed field. */
function withEdit(rule: DrawnRule, { name, before = '', after = '' }: WrittenField, t: Say) {
  const field = name.replace(/^hard\.|.*\//, '');
  const title = `${rule.title.split(' · ')[0]} · ${field}`;
  const said = t('say.changed', { was: before || t('none'), now: after || t('none') });
  const change = { was: shortName(before, VALUE_MAX), now: shortName(after, VALUE_MAX) };
  return { ...rule, title, brief: title, change, spoken: `${rule.spoken}, ${field} ${said}` };
}

/** Returns what must be in view with the rule that opens by itself: its place, its subject and all that it counted. */
export function ruleSubjectOf(facts: RuleFacts): readonly string[] {
  const [ruling] = rulingsOf(facts);
  const members = facts.effects?.release?.members ?? [];
  if (!ruling) return [editedRule(facts)?.rule.place ?? [], members].flat();
  const users = ruling.rule === 'quota' ? ruling.found.users.map(({ workload }) => workload) : [];
  return [ruling.place, ruling.subject.workload, ...users, ...members];
}

/** Returns whether a decision has refused the Pods of a controller, which have a slot in its card. */
export function refusesPods({ outcome, subject }: Ruling, facts: RuleFacts): boolean {
  if (outcome !== 'refused' || subject.attempt !== 'create') return false;
  return facts.blocking.some((other) => other.subject.key === subject.key);
}

/** Returns the room that the layout has to keep for rules. */
export function ruleRoomOf(...states: readonly RuleFacts[]): RuleRoom {
  const places = states
    .flatMap((facts) => [...facts.standing, ...rulingsOf(facts)])
    .map(({ place }) => parseKey(place));
  const framed = places.flatMap(({ kind, name }) => (kind === 'Namespace' ? name : []));
  const refused = states.flatMap((facts) =>
    rulingsOf(facts).flatMap((one) => (refusesPods(one, facts) ? one.subject.workload : [])),
  );
  return { framed: [...new Set(framed)].sort(), refused: [...new Set(refused)].sort() };
}

/** Returns the keys of what the frames of Namespaces show: their rules, and what these have decided on. */
export function keysOnFrames(facts: RuleFacts): string[] {
  return [...facts.standing, ...rulingsOf(facts)]
    .filter(({ place }) => place.startsWith('Namespace/'))
    .flatMap((one) => [one.place, one.source, ...('subject' in one ? [one.subject.workload] : [])]);
}

/** Returns whether a problem says what a decision shows. */
export function isCausedBy({ id, at, object }: Finding, ruling: Ruling): boolean {
  const { rule, outcome, subject, source, place } = ruling;
  if (outcome !== 'refused') return false;
  if (rule === 'budget') return id === 'budget-blocks-drain' && object === source;
  if (rule === 'path') return id === 'ingress-no-rule' && at === place;
  // The sentence of a problem says more than a bare message.
  if (rule === 'other') return false;
  return (id === 'quota-exceeded' || id === 'pods-refused') && at === subject.workload;
}

/** Returns the number of boxes that need free room: the open rule, and the callouts that it does not replace. */
export function openCount(facts: RuleFacts, problems: readonly Finding[]): number {
  const [ruling] = rulingsOf(facts);
  if (!ruling) return problems.length + Number(editedRule(facts) !== undefined);
  return 1 + problems.filter((one) => !isCausedBy(one, ruling)).length;
}

type Release = Extract<StandingRule, { rule: 'helm' }>;

/** Returns the tab of a release, and if it is selected or changed, one for each further member that has room. */
function releaseTabs(release: Release, { effects }: RuleFacts, choice: Choice, t: Say) {
  const own = drawStanding(release, effects?.release, t);
  const members = release.members.filter(choice.isDrawn);
  const isQuiet = !own.change && own.id !== choice.selected;
  const free = members.find((place) => !choice.covers({ ...own, place }));
  const main = free ?? (isQuiet && !own.verdict ? undefined : members[0]);
  if (main === undefined) return [];
  if (isQuiet) return [{ ...own, place: main }];
  const touched = [...(effects?.created ?? []), ...(effects?.written ?? [])].map(({ key }) => key);
  return members.flatMap((place): DrawnRule | [] => {
    if (place === main) return { ...own, place };
    const isSame = own.change && !touched.includes(place);
    const { kind, name } = parseKey(place);
    // After the release's name, "unchanged" would contradict its new revision.
    const brief = isSame ? `${kindName(kind)} ${t('helm.unchanged')}` : own.title;
    const spoken = [own.title, name, isSame && brief].filter(Boolean).join(', ');
    const tab = { id: own.id, place, title: own.title, brief, spoken };
    return choice.covers(tab) ? [] : tab;
  });
}

/**
 * Returns the diagram's rules. One of them is open: the selected one, or else the last action's, or else
 * that of the first problem, or else one that was just edited.
 */
export function diagramRules(
  facts: RuleFacts,
  problems: readonly Finding[],
  choice: Choice,
  t: Say,
): readonly DiagramRule[] {
  const decided = rulingsOf(facts)
    .filter(({ place }) => choice.isDrawn(place))
    // A controller's refusal without a rule of its own has a problem, which explains it.
    .filter((ruling) => ruling.rule !== 'other' || !refusesPods(ruling, facts))
    .map((ruling) => ({
      ruling,
      rule: drawRuling(ruling, t)[0]!,
      problem: problems.find((problem) => isCausedBy(problem, ruling)),
    }));
  const first =
    decided.find(({ problem }) => problem && problem === choice.visited) ??
    decided.find(({ ruling }) => facts.effects?.rulings.includes(ruling)) ??
    problems.flatMap((one) => decided.filter(({ problem }) => problem === one))[0] ??
    decided[0];
  const ranked = first ? [first, ...decided] : [];
  const standing = facts.standing.flatMap((rule) =>
    rule.rule === 'helm'
      ? releaseTabs(rule, facts, choice, t)
      : choice.isDrawn(rule.place)
        ? drawStanding(rule, undefined, t)
        : [],
  );
  const tabs = standing.map((tab): Omit<DiagramRule, 'isOpen'> => {
    const made = ranked.find(({ rule }) => rule.id === tab.id);
    return made ? { ...made, rule: { ...made.rule, brief: tab.brief } } : { rule: tab };
  });
  const all = first && !standing.some(({ id }) => id === first.rule.id) ? [...tabs, first] : tabs;
  const chosen = all.find(({ rule }) => rule.id === choice.selected && rule.body);
  const { rule: edited, field } = editedRule(facts) ?? {};
  const editedId = edited && ruleId(edited.rule, edited.source, edited.place);
  const open = (chosen ?? first)?.rule.id ?? editedId;
  return all.map((one) => ({
    ...one,
    rule: field && one.rule.id === editedId ? withEdit(one.rule, field, t) : one.rule,
    isOpen: one.rule.id === open,
  }));
}
