import type { Ruled, Ruling, RulingOf, StandingRule } from '../../../protocol/effects.ts';
import { parseKey } from '../../../protocol/keys.ts';
import { literals } from '../../../protocol/markup.ts';
import { translate } from '../../base/kit/translate.ts';
import { nameObjects } from './nameAction.ts';

/** More of a LimitRange's values would not fit on a slide. */
const LIMITS_MAX = 4;

/** Names an object, or some Pods by their workload. */
export function nameSubject({ key, workload, count, attempt }: Ruled): string {
  if (key.startsWith('Pod/') ? count === 1 : key === workload && attempt !== 'create')
    return nameObjects([key]);
  return translate('proposal:objects.podsOf', { count, workload: nameObjects([workload]) });
}

function quota({ source, subject, required, found }: RulingOf<'quota'>): string {
  const { resource, hard } = required;
  const values = { rule: nameObjects([source]), ...literals({ resource, hard: hard.text }) };
  if (!found.asked) return translate('proposal:quota.unspecified', values);
  if (!/^(?:count\/)?pods$/.test(resource))
    return translate('proposal:quota.amount', {
      ...values,
      used: found.total.text,
      asked: found.asked.text,
    });
  const others = found.users.filter(({ workload }) => workload !== subject.workload);
  return translate(others.length > 0 ? 'proposal:quota.shared' : 'proposal:quota.pods', {
    ...values,
    count: hard.value,
    users: nameObjects([...new Set(others.map(({ workload }) => workload))]),
    used: others.reduce((sum, { amount }) => sum + amount.value, 0),
  });
}

function bound({ source, required, found }: RulingOf<'limitBound'>): string {
  const values = {
    rule: nameObjects([source]),
    field: `${required.of}s.${required.resource}`,
    resource: required.resource,
    bound: required.amount.text,
    value: found.amount?.text,
  };
  return translate(`proposal:range.${found.amount ? required.bound : 'unset'}`, values);
}

function security({ required: { level }, found: { violations } }: RulingOf<'podSecurity'>): string {
  const { field, allowed, value } = violations[0]!;
  // Dropping only some capabilities is not forbidden, but too little.
  const isLacking = value === undefined || field === 'capabilities.drop';
  const setting = `${field}: ${isLacking ? allowed[0] : value}`;
  const others = violations.length - 1;
  const rule = isLacking ? 'requires' : 'forbids';
  return [
    translate(`proposal:security.${rule}`, literals({ level, setting })),
    others > 0 ? translate('proposal:security.more', { count: others }) : '',
  ]
    .join(' ')
    .trim();
}

function budget({ source, required, found }: RulingOf<'budget'>): string {
  const values = { rule: nameObjects([source]), count: required.ready };
  return found.ready < required.ready
    ? translate('proposal:budget.short', { ...values, ready: found.ready })
    : translate('proposal:budget.refuses', { ...values, left: Math.max(0, found.ready - 1) });
}

function priority({ subject, place, required, found: { victims } }: RulingOf<'priority'>): string {
  return translate('proposal:preempted', {
    pod: nameObjects([subject.key]),
    own: required.below,
    victims: nameObjects(victims.map(({ key }) => key)),
    theirs: [...new Set(victims.map((one) => one.priority))].join(', '),
    node: nameObjects([place]),
  });
}

function selector({ subject, required, found, outcome }: RulingOf<'nodeSelector'>): string {
  const chosen = found.nodes.filter(({ isChosen }) => isChosen).map(({ node }) => node);
  const values = {
    subject: nameSubject(subject),
    nodes: nameObjects(chosen),
    ...literals({ labels: required.labels.join(', ') }),
  };
  if (outcome === 'chosen') return translate('proposal:selector.chosen', values);
  return found.nodes.some(({ passes }) => passes)
    ? ''
    : translate('proposal:selector.none', values);
}

function taint({ subject, required: { nodes } }: RulingOf<'taint'>): string {
  const tolerated = nodes.find((one) => one.isChosen && one.taint);
  const { node, taint: text } = tolerated ?? nodes.find(({ passes }) => !passes)!;
  return translate(tolerated ? 'proposal:taint.tolerated' : 'proposal:taint.repels', {
    subject: nameObjects([subject.workload]),
    node: nameObjects([node]),
    ...literals({ taint: text }),
  });
}

function schedulerReason({ found: { podRule: rule } }: RulingOf<'other'>): string {
  return rule ? translate(`proposal:unplaced.${rule === 'repelled' ? 'antiAffinity' : rule}`) : '';
}

/** Returns what a rule requires and has found; '' if the problem or the response says it better. */
function reasonOf(ruling: Ruling): string {
  const rule = nameObjects([ruling.source]);
  switch (ruling.rule) {
    case 'quota':
      return quota(ruling);
    case 'limitBound':
      return bound(ruling);
    case 'limitDefault': {
      const values = ruling.required.defaults.map((d) => `${d.of}s.${d.resource}=${d.amount.text}`);
      const subject = nameSubject(ruling.subject);
      return translate('proposal:range.filled', { rule, subject, values: values.join(', ') });
    }
    case 'podSecurity':
      return security(ruling);
    case 'budget':
      return budget(ruling);
    case 'priority':
      return priority(ruling);
    case 'nodeSelector':
      return selector(ruling);
    case 'taint':
      return taint(ruling);
    case 'room': {
      const { resource, asked } = ruling.required;
      const { node, short } = ruling.found.nodes[0]!;
      const values = { resource, asked: asked.text, node: nameObjects([node]), short: short.text };
      return translate('proposal:room', values);
    }
    case 'path': {
      const { path, pathType, service } = ruling.required;
      const values = {
        service: nameObjects([service]),
        ...literals({ path, pathType, asked: ruling.found.path }),
      };
      return translate(
        ruling.outcome === 'refused' ? 'proposal:path.missed' : 'proposal:path.matched',
        values,
      );
    }
    case 'selector': {
      const values = { rule, subject: nameObjects([ruling.subject.key]) };
      return translate('proposal:unselected', {
        ...values,
        ...literals({ labels: ruling.required.labels.join(', ') }),
      });
    }
    case 'other':
      return schedulerReason(ruling);
    default:
      return '';
  }
}

/** Returns what became of a ruling's subject, unless its reason says that. */
function outcomeOf({ subject, outcome }: Ruling, isDirect: boolean): string {
  const { attempt, key, workload } = subject;
  if (outcome === 'warned')
    return translate('proposal:outcome.warned', { subject: nameObjects([workload]) });
  if (
    outcome !== 'refused' ||
    (attempt !== 'create' && attempt !== 'evict' && attempt !== 'schedule')
  )
    return '';
  const name = isDirect ? nameObjects([key]) : nameSubject(subject);
  return translate(`proposal:outcome.${attempt}`, { subject: name });
}

/**
 * Says what a rule has decided and why; '' for the rules that have no sentence. `isDirect`: it has
 * refused the object that the user sent, and not that object's Pods.
 */
export function describeRuling(ruling: Ruling, isDirect: boolean): string {
  const reason = reasonOf(ruling);
  return reason && `${outcomeOf(ruling, isDirect)} ${reason}`.trim();
}

/** Says what a rule allows; '' if it is too much for one sentence. */
export function describeStanding(standing: StandingRule): string {
  const rule = nameObjects([standing.source]);
  if (standing.rule === 'budget') {
    const { required, ready } = standing;
    const spare =
      ready > required
        ? translate('proposal:budget.spare', { count: ready - required })
        : translate('proposal:budget.noSpare');
    return `${translate('proposal:budget', { rule, count: required, ready })} ${spare}`;
  }
  if (standing.rule === 'limitRange') {
    const values = standing.limits
      .slice(0, LIMITS_MAX)
      .map(({ is, resource, amount }) => `${is}.${resource}=${amount.text}`);
    return translate('proposal:range.standing', { rule, values: values.join(', ') });
  }
  if (standing.rule === 'podSecurity') {
    const values = { level: standing.level, name: parseKey(standing.place).name };
    return translate(`proposal:security.${standing.mode}`, values);
  }
  if (standing.rule !== 'quota') return '';
  const { resource, hard, total } = standing;
  return translate('proposal:quota.standing', {
    rule,
    resource,
    hard: hard.text,
    used: total.text,
  });
}
