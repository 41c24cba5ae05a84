import type { RulingOf, StandingRule } from '../../../../protocol/effects.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import type { Pair, PairRow, Say } from './DrawnRule.ts';
import { shortNameOf } from './meterRow.ts';
import { withUnit } from './meters.ts';

/** A longer list ends with the number of the others. */
const LISTED_MAX = 3;

/** Returns where a fact begins to differ from its rule: after the last separator that both share. */
function differenceOf(rule: string, fact: string): number {
  let same = 0;
  while (same < fact.length && rule[same] === fact[same]) same++;
  if (same === rule.length && fact[same] === '/') return same;
  const start = fact.slice(0, same).search(/[^=:/ ]*$/);
  return start < fact.length ? start : 0;
}

function moreOf(all: readonly unknown[], shown: number, t: Say): string | undefined {
  return all.length > shown ? t('more', { count: all.length - shown }) : undefined;
}

const listOf = (values: readonly string[], t: Say): string => values.join(', ') || t('none');

/** Returns the pair of a value that a rule demands and that the object has left out. */
export function unsetPair(field: string, name: string, t: Say): Pair {
  const rows = [
    { label: t('mustBe'), value: t('set'), isRule: true },
    { label: t('has', { name }), value: t('none'), differsFrom: 0 },
  ];
  return { is: 'pair', field, rows };
}

/** Returns the pair of the first value that a LimitRange has filled in. */
export function defaultPair({ required, subject }: RulingOf<'limitDefault'>, t: Say): Pair {
  const { amount, resource } = required.defaults[0]!;
  const name = parseKey(subject.workload).name;
  const rows = [
    { label: t('range.default'), value: withUnit(amount, resource), isRule: true },
    { label: t('range.askedFor', { name }), value: t('none') },
  ];
  return { is: 'pair', rows, more: moreOf(required.defaults, 1, t) };
}

/** Returns the values of a LimitRange that has decided nothing. */
export function rangeList({ limits }: Extract<StandingRule, { rule: 'limitRange' }>, t: Say): Pair {
  const shown = limits.slice(0, LISTED_MAX + 1);
  const rows = shown.map(({ is, resource, amount }) => ({
    label: t(`range.is.${is}`, { resource }),
    value: amount.text,
    isRule: true,
  }));
  return { is: 'pair', rows, more: moreOf(limits, shown.length, t) };
}

/** Returns the pair of the first field that violates a level of Pod Security. */
export function securityPair({ found, subject }: RulingOf<'podSecurity'>, t: Say): Pair {
  const { field, allowed, value = t('none') } = found.violations[0]!;
  const demand =
    allowed.length > 0
      ? { label: t('mustBe'), value: allowed.slice(0, LISTED_MAX).join(' | ') }
      : { label: t('mustNotBe'), value };
  const rows = [
    { ...demand, isRule: true },
    { label: t('has', { name: shortNameOf(subject) }), value, differsFrom: 0 },
  ];
  return { is: 'pair', field, rows, more: moreOf(found.violations, 1, t) };
}

/** Returns the pair of a Pod's priority and those of its victims. */
export function priorityPair({ required, found, subject }: RulingOf<'priority'>, t: Say): Pair {
  const rows: PairRow[] = [
    {
      label: t('priority.mayPreempt', { name: parseKey(subject.workload).name }),
      value: t('priority.below', { value: required.below }),
      isRule: true,
    },
    ...found.victims.slice(0, LISTED_MAX).map((victim) => ({
      label: shortNameOf(victim),
      value: t('priority.of', { value: victim.priority }),
    })),
  ];
  return { is: 'pair', rows, more: moreOf(found.victims, LISTED_MAX, t) };
}

/** Returns the pair of an Ingress's path and a request's. Hosts are shown if they differ. */
export function pathPair({ required, found, outcome }: RulingOf<'path'>, t: Say): Pair {
  const isRefused = outcome === 'refused';
  const hasHosts = isRefused && required.host !== '' && required.host !== found.host;
  const [rule, fact] = [required, found].map(({ host, path }) => (hasHosts ? host + path : path));
  const after = t(required.pathType === 'Exact' ? 'path.only' : 'path.andBelow');
  const differsFrom = isRefused ? differenceOf(rule!, fact!) : undefined;
  const rows = [
    { label: required.pathType, value: rule!, isRule: true, after },
    { label: t('path.request'), value: fact!, differsFrom },
  ];
  return { is: 'pair', rows };
}

function comparedRows(rule: PairRow, fact: PairRow, passes: boolean): readonly PairRow[] {
  const differsFrom = passes ? undefined : differenceOf(rule.value, fact.value);
  return [
    { ...rule, isRule: true },
    { ...fact, differsFrom },
  ];
}

interface Labels {
  /** That of the Pod or its workload. */
  readonly name: string;
  readonly needs: readonly string[];
  readonly has: readonly string[];
  readonly passes: boolean;
}

/** Returns the pair of the labels that a Pod needs and those of one node. */
export function neededLabels({ name, needs, has, passes }: Labels, t: Say): Pair {
  const rule = { label: t('node.needs', { name }), value: listOf(needs, t) };
  const fact = { label: t('node.has'), value: listOf(has, t) };
  return { is: 'pair', rows: comparedRows(rule, fact, passes) };
}

/** Returns the pair of one node's taint and a Pod's tolerations. */
export function taintPair(
  { found, subject }: RulingOf<'taint'>,
  { taint, passes }: RulingOf<'taint'>['required']['nodes'][number],
  t: Say,
): Pair {
  const name = parseKey(subject.workload).name;
  const has = { label: t('node.has'), value: taint };
  const tolerates = { label: t('node.tolerates', { name }), value: listOf(found.tolerations, t) };
  return { is: 'pair', rows: comparedRows(has, tolerates, passes) };
}

/** Returns the pair of a Service's selector and the changed labels of a Pod. */
export function selectorPair({ required, found }: RulingOf<'selector'>, t: Say): Pair {
  const rows = [
    { label: t('selector.selects'), value: listOf(required.labels, t), isRule: true },
    {
      label: t('has', { name: 'Pod' }),
      value: found.labels.join(', '),
      was: found.before.join(', '),
    },
  ];
  return { is: 'pair', rows };
}
