import { withoutPatch } from '../../../../help/errors/withoutPatch.ts';
import type { Ruling, RulingOf } from '../../../../protocol/effects.ts';
import { kindAndName, parseKey } from '../../../../protocol/keys.ts';
import type { DrawnRule, Say } from './DrawnRule.ts';
import { quotaTexts, ruleId } from './drawStanding.ts';
import { shortNameOf } from './meterRow.ts';
import { boundMeter, budgetMeter, memoryMeter, quotaMeter, roomMeter } from './meters.ts';
import * as pairs from './pairs.ts';
import { spokenBody } from './spokenBody.ts';

/** Words of a webhook's error that repeat its title or its start. They would push out the cause, which comes last. */
const REPEATED = /^Internal error occurred: (?=failed calling)|failed to call webhook: /g;

type Content = Pick<DrawnRule, 'title' | 'body'> & Partial<DrawnRule>;

function quotaContent({ required, found, subject }: RulingOf<'quota'>, t: Say): Content {
  const { asked } = found;
  if (!asked)
    return {
      title: 'ResourceQuota',
      body: pairs.unsetPair(required.resource, shortNameOf(subject), t),
    };
  const use = { ...required, ...found };
  const body = quotaMeter(use, { ...subject, asked }, t);
  return { body, ...quotaTexts(use, body, t) };
}

function boundContent(ruling: RulingOf<'limitBound'>, t: Say): Content {
  const { resource, of, bound } = ruling.required;
  const { amount, beyond } = ruling.found;
  const field = t(`range.${bound === 'ratio' ? bound : of}`, { resource });
  const body =
    amount && beyond
      ? boundMeter(ruling, amount, beyond, t)
      : pairs.unsetPair(`${of}s.${resource}`, shortNameOf(ruling.subject), t);
  return { title: `LimitRange · ${field}`, body };
}

/** A node that does not match is a failure only if the Pod has found no other. */
function onNode({ outcome }: Ruling, { node, passes }: { node: string; passes: boolean }) {
  const failure = outcome === 'refused' ? 'refused' : 'mismatch';
  return { place: node, verdict: passes ? 'match' : failure } as const;
}

/** A node without a taint has nothing to compare. */
function taintContents(ruling: RulingOf<'taint'>, t: Say): readonly Content[] {
  return ruling.required.nodes
    .filter(({ taint }) => taint !== '')
    .map((node) => ({
      title: t('node.taint'),
      body: pairs.taintPair(ruling, node, t),
      ...onNode(ruling, node),
    }));
}

function contentOf(ruling: Ruling, t: Say): Content | readonly Content[] {
  switch (ruling.rule) {
    case 'quota':
      return quotaContent(ruling, t);
    case 'limitBound':
      return boundContent(ruling, t);
    case 'limitDefault': {
      const { of, resource } = ruling.required.defaults[0]!;
      const title = `LimitRange · ${t(`range.${of}`, { resource })}`;
      return { title, body: pairs.defaultPair(ruling, t) };
    }
    case 'podSecurity':
      return {
        title: `Pod Security ${ruling.required.level}`,
        body: pairs.securityPair(ruling, t),
      };
    case 'budget': {
      const readiness = { ...ruling.found, required: ruling.required.ready };
      return { title: 'PodDisruptionBudget', body: budgetMeter(readiness, ruling.subject.key, t) };
    }
    case 'priority':
      return { title: t('priority.title'), body: pairs.priorityPair(ruling, t) };
    case 'path': {
      const verdict = ruling.outcome === 'refused' ? 'refused' : 'match';
      return { title: 'pathType', body: pairs.pathPair(ruling, t), verdict };
    }
    case 'nodeSelector':
      return ruling.found.nodes.map((node) => ({
        title: ruling.required.field,
        body: pairs.neededLabels(
          {
            name: parseKey(ruling.subject.workload).name,
            needs: ruling.required.labels,
            has: node.labels,
            passes: node.passes,
          },
          t,
        ),
        ...onNode(ruling, node),
      }));
    case 'taint':
      return taintContents(ruling, t);
    case 'room':
      return ruling.found.nodes.map((node) => ({
        title: `Insufficient ${ruling.required.resource}`,
        body: roomMeter(ruling, node, t),
        place: node.node,
      }));
    case 'memoryLimit':
      return {
        title: `${t('range.limit', { resource: 'memory' })} · OOMKilled`,
        body: memoryMeter(ruling, t),
      };
    case 'selector': {
      const title = kindAndName(ruling.source);
      return { title, body: pairs.selectorPair(ruling, t), verdict: 'mismatch' };
    }
    default:
      return {
        title: ruling.required.reason,
        body: { is: 'message', text: withoutPatch(ruling.found.message).replace(REPEATED, '') },
      };
  }
}

/** Returns the drawings of a decision: one, or one for each node that was compared. */
export function drawRuling(ruling: Ruling, t: Say): readonly DrawnRule[] {
  const { rule, source, outcome, subject } = ruling;
  const isAbsent = outcome === 'refused' && subject.attempt === 'create';
  const failure = outcome === 'refused' || outcome === 'warned' ? outcome : undefined;
  return [contentOf(ruling, t)].flat().map((content) => {
    const { title, body, place = ruling.place, verdict = failure } = content;
    const node = place.startsWith('Node/') ? parseKey(place).name : '';
    const result = isAbsent
      ? t('say.notCreated', { name: shortNameOf(subject) })
      : verdict && t(`say.${verdict}`);
    const said = [node, title, ...spokenBody(body, t), result];
    return {
      id: ruleId(rule, node ? '' : source, place),
      spoken: said.filter(Boolean).join(', '),
      absent: isAbsent ? subject : undefined,
      ...content,
      place,
      verdict,
    };
  });
}
