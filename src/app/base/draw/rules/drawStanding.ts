import type { Effects, StandingRule } from '../../../../protocol/effects.ts';
import type { DrawnRule, Meter, Say } from './DrawnRule.ts';
import { budgetMeter, countsPods, quotaMeter } from './meters.ts';
import { rangeList } from './pairs.ts';
import { spokenBody } from './spokenBody.ts';

type Quota = Pick<Extract<StandingRule, { rule: 'quota' }>, 'resource' | 'hard' | 'total'>;

/** Returns the id that a standing rule shares with its decisions. */
export function ruleId(rule: string, source: string, place: string): string {
  const family = rule.startsWith('limit') ? 'limitRange' : rule;
  return `${family} ${rule === 'podSecurity' ? place : source || place}`;
}

/** Returns the texts of a quota. */
export function quotaTexts({ resource, hard, total }: Quota, meter: Meter, t: Say) {
  if (!countsPods(resource)) {
    const title = `ResourceQuota · ${resource}`;
    const spoken = [title, meter.flag, meter.total, meter.lack].filter(Boolean).join(', ');
    const brief = t('quota.brief', { resource, total: total.text, hard: hard.text });
    return { title, brief, spoken };
  }
  const amounts = { count: hard.value, total: total.value };
  const spoken = ['ResourceQuota', t('say.quota', amounts), meter.lack].filter(Boolean).join(', ');
  return { title: 'ResourceQuota', brief: t('quota.briefPods', amounts), spoken };
}

function contentOf(
  rule: Exclude<StandingRule, { rule: 'quota' | 'helm' }>,
  t: Say,
): Pick<DrawnRule, 'title' | 'brief' | 'body'> {
  if (rule.rule === 'limitRange')
    return { title: 'LimitRange', brief: 'LimitRange', body: rangeList(rule, t) };
  if (rule.rule === 'budget') {
    const brief = t('budget.brief', { count: rule.required });
    return { title: 'PodDisruptionBudget', brief, body: budgetMeter(rule, undefined, t) };
  }
  const title = `Pod Security ${rule.level}`;
  const rows = [{ label: rule.mode, value: rule.level, isRule: true }];
  const brief = rule.mode === 'warn' ? `${title} · warn` : title;
  return { title, brief, body: { is: 'pair', rows } };
}

type Release = Extract<StandingRule, { rule: 'helm' }>;

function drawRelease(rule: Release, changed: Effects['release'], t: Say): DrawnRule {
  const { name, namespace, revision, status, place } = rule;
  const isChanged = changed?.name === name && changed.namespace === namespace;
  const title = status === 'deployed' ? `Helm ${name}` : `Helm ${name} · ${status}`;
  const line = `${title} · ${t('helm.revision')}`;
  const now = String(revision);
  const was = isChanged && changed.before > 0 ? String(changed.before) : undefined;
  return {
    id: `helm ${namespace}/${name}`,
    place,
    title,
    brief: isChanged ? line : `${line} ${now}`,
    change: isChanged ? { was, now } : undefined,
    verdict: status === 'failed' ? 'refused' : undefined,
    spoken: `${line} ${was ? t('say.changed', { was, now }) : now}`,
  };
}

/** Returns the drawing of a rule that exists. `changed` is the Helm release that the last action has changed. */
export function drawStanding(rule: StandingRule, changed: Effects['release'], t: Say): DrawnRule {
  if (rule.rule === 'helm') return drawRelease(rule, changed, t);
  const { place } = rule;
  const id = ruleId(rule.rule, rule.source, place);
  if (rule.rule === 'quota') {
    const body = quotaMeter(rule, undefined, t);
    return { id, place, body, ...quotaTexts(rule, body, t) };
  }
  const content = contentOf(rule, t);
  const spoken = [content.title, ...spokenBody(content.body, t)].filter(Boolean).join(', ');
  return { id, place, ...content, spoken };
}
