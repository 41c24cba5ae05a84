import type { DrawnRule, MeterRow, PairRow, Say } from './DrawnRule.ts';

function spokenPairRow({ label, value, after, was }: PairRow, t: Say): string {
  const said = was === undefined ? value : t('say.changed', { was, now: value || t('none') });
  return [label, said, after].filter(Boolean).join(' ');
}

function spokenMeterRow({ label, before, after, lack }: MeterRow): readonly (string | undefined)[] {
  const names = [...before, ...after].flatMap(({ text }) => text || []);
  return [[label, ...names].filter(Boolean).join(' '), lack];
}

/** Returns what a screen reader says for a meter, a pair or a message. */
export function spokenBody(body: DrawnRule['body'], t: Say): readonly (string | undefined)[] {
  if (!body) return [];
  if (body.is === 'message') return [body.text];
  if (body.is === 'pair')
    return [body.field, ...body.rows.map((row) => spokenPairRow(row, t)), body.more];
  return [body.flag, ...body.rows.flatMap(spokenMeterRow), body.total, body.lack];
}
