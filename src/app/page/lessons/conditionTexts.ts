import type { KeyAfter, Translate } from '../../base/kit/translate.ts';
import type { CheckResult } from '../../../course/lessons/checks.ts';
import type { Check, Text } from '../../../course/lessons/Lesson.ts';
import { variablesIn } from '../../../course/lessons/variables.ts';
import { literal, literals } from '../../../protocol/markup.ts';

type Label = KeyAfter<'lessons:label.'>;

const COMPARISONS = ['equals', 'contains', 'matches', 'atLeast', 'atMost'] as const;

function code(text: string): string {
  return `\`${literal(text)}\``;
}

function objectsPhrase(check: Check, name: string, t: Translate<'lessons'>): string {
  const { namespace, ready, fails } = check;
  const labels = Object.entries(check.labels ?? {}).map(([key, value]) => `${key}=${value}`);
  let target = code(name);
  if (labels.length > 0)
    target = t('label.labelled', { target, labels: literal(labels.join(',')) });
  if (namespace) target = t('label.inNamespace', { target, namespace: literal(namespace) });
  const [one, many]: readonly [Label, Label] = ready
    ? fails
      ? ['unready', 'unready']
      : ['ready', 'allReady']
    : fails
      ? ['gone', 'noneLeft']
      : ['exists', 'any'];
  return t(`label.${name.includes('/') ? one : many}`, { target });
}

/** Returns what a check expects of its source, or '' when it has none. */
function sourcePhrase(check: Check, t: Translate<'lessons'>): string {
  const { get = check.ready, run, request, from, host, load, sent, fails } = check;
  if (get) return objectsPhrase(check, get, t);
  if (check.inFiles) return t(fails ? 'label.notInFiles' : 'label.inFiles');
  if (load) return t(fails ? 'label.loadFails' : 'label.load', { address: literal(load) });
  if (sent !== undefined)
    return t(fails ? 'label.notSent' : 'label.sent', { pattern: literal(sent) });
  const url = host ? `${request} (Host: ${host})` : request;
  const target = run
    ? code(run)
    : url && t(from ? 'label.requestFrom' : 'label.request', literals({ url, from }));
  if (!target) return '';
  return check.cel ? target : t(fails ? 'label.fails' : 'label.succeeds', { target });
}

/** Returns what a check expects of its value. */
function valuePhrases(check: Check, t: Translate<'lessons'>): readonly string[] {
  const { jsonpath, cel, same } = check;
  const path = jsonpath?.replace(/^\{\.?([^{}]*)\}$/, '$1') ?? cel;
  const what = path ? code(path) : t('label.result');
  const phrases = COMPARISONS.flatMap((name) => {
    const value = check[name];
    return value === undefined ? [] : t(`label.${name}`, { what, value: literal(value) });
  });
  if (same !== undefined) phrases.push(t(same ? 'label.same' : 'label.changed', { what }));
  return phrases.length > 0 || !path ? phrases : [t(cel ? 'label.true' : 'label.set', { what })];
}

/** Returns the label of a check: its own, or one that is generated from its fields. */
export function checkLabel(check: Check, t: Translate<'lessons'>): Text {
  if (check.label) return check.label;
  return [sourcePhrase(check, t), ...valuePhrases(check, t)].filter(Boolean).join(' · ');
}

/** Returns what an unmet check has found instead: its own text where that fits, or a generated one. */
export function foundOf(
  { found }: Check,
  result: CheckResult,
  t: Translate<'lessons'>,
): Text | undefined {
  const { finding, isOwn, value } = result;
  if (!finding) return undefined;
  const lacksValue = value === '' && variablesIn(JSON.stringify(found ?? '')).includes('value');
  if (found && isOwn && !lacksValue) return found;
  const isSilent = finding.code === 'failed' && finding.values?.['output'] === '';
  return t(isSilent ? 'found.failedSilently' : `found.${finding.code}`, {
    ...literals(finding.values),
  });
}
