import type { AppWorkload } from '../../../protocol/application.ts';
import type { Effects, Ruling } from '../../../protocol/effects.ts';
import { literals } from '../../../protocol/markup.ts';
import { translate } from '../../base/kit/translate.ts';
import { objectRef } from '../../base/story/objectKey.ts';
import { newUses } from './describeRelations.ts';
import { nameSubject } from './describeRuling.ts';
import { nameAction, nameObjects, titleField } from './nameAction.ts';
import { nameFault } from './nameFault.ts';
import { nameList } from './nameList.ts';
import { nameMark } from './nameMark.ts';
import { nameProblem } from './nameProblem.ts';
import { nameExit, nameLoad } from './nameRun.ts';
import { nameApplication, nameDeletion, nameState } from './nameState.ts';
import type { Action } from './readAction.ts';
import type { Details } from './readDetails.ts';
import { problemOf } from './readDetails.ts';

/** Names what a rule has decided about a new object, or returns ''. */
function nameRuling(ruling: Ruling): string {
  const { subject, outcome, source, code } = ruling;
  const objects = code === undefined ? nameSubject(subject) : nameObjects([subject.key]);
  const rule = nameObjects([source]);
  if (ruling.rule === 'priority') return translate('proposal:result.preempts', { objects });
  if (ruling.rule === 'limitDefault') return translate('proposal:result.fills', { rule, objects });
  if (outcome !== 'refused') return '';
  if (subject.attempt === 'schedule')
    return translate('proposal:result.pending', { objects, count: subject.count });
  if (ruling.rule === 'podSecurity')
    return translate('proposal:result.rejects', { rule: 'Pod Security', objects });
  const isLimit = ruling.rule === 'quota' || ruling.rule === 'limitBound';
  return isLimit ? translate('proposal:result.rejects', { rule, objects }) : '';
}

function nameJob(key: string, { jobs }: Details): string {
  const end = jobs
    .get(key)
    ?.status?.conditions?.find(
      ({ type, status }) => status === 'True' && (type === 'Complete' || type === 'Failed'),
    );
  const objects = nameObjects([key]);
  if (!end) return '';
  return translate(`proposal:result.${end.type === 'Failed' ? 'fails' : 'completes'}`, { objects });
}

/** Names what a new Service, Ingress, NetworkPolicy or autoscaler does to other objects, or returns ''. */
function nameRelation(key: string, { application: { namespaces } }: Details): string {
  const workloads = namespaces.flatMap((one) => one.workloads);
  const keysOf = (test: (one: AppWorkload) => boolean) =>
    workloads.filter(test).map((one) => one.key);
  const isolates = (direction: 'ingress' | 'egress') =>
    keysOf((one) => one[direction]?.policies.some((policy) => policy.key === key) ?? false);
  const find = <T extends { readonly key: string }>(all: readonly T[]) =>
    all.find((one) => one.key === key);
  const entrance = find(namespaces.flatMap(({ entrances }) => entrances));
  const others = {
    selects: find(namespaces.flatMap(({ services }) => services))?.workloads,
    routes: entrance?.controller ? entrance.routes.map(({ service }) => service) : [],
    limitsIngress: isolates('ingress'),
    limitsEgress: isolates('egress'),
    scales: keysOf(({ gauge }) => gauge?.key === key),
  };
  const verb = (Object.keys(others) as (keyof typeof others)[]).find((one) => others[one]?.length);
  if (!verb) return '';
  const names = { objects: nameObjects([key]), others: nameObjects([...new Set(others[verb])]) };
  return translate(`proposal:result.${verb}`, names);
}

function nameUse(action: Action, { application }: Details): string {
  const [first, ...rest] = newUses(action, application);
  if (!first) return '';
  const used = [first, ...rest.filter(({ user }) => user === first.user)].map((one) => one.object);
  const names = { objects: nameObjects([first.user.key]), others: nameObjects([...new Set(used)]) };
  return translate('proposal:result.uses', names);
}

/** Names the problem of an object, or else its state; or returns ''. */
export function nameObject(key: string, details: Details): string {
  const problem = problemOf([key], details);
  return nameJob(key, details) || (problem ? nameProblem(problem) : nameState(key, details));
}

/** Names what a command that only reads has found, or returns ''. */
function nameFound(action: Action, details: Details): string {
  const { keys, rejection, read } = action;
  if (keys.length === 0) return rejection ? '' : nameList(action, details);
  if (!rejection) return nameObject(keys[0]!, details);
  if (rejection.code !== 404 || read?.do !== 'request') return '';
  const objects = nameObjects(keys);
  // An object can exist without its metrics, its endpoints or its log.
  if (read.path.startsWith('/apis/metrics.k8s.io/'))
    return translate('proposal:result.unmeasured', { objects });
  const { resource, subresource } = objectRef(read.path);
  if (subresource || resource === 'endpoints') return '';
  return translate('proposal:result.missing', { objects });
}

/** Names what has become of the objects of an action that has caused no problem, or returns ''. */
function nameChange(action: Action, effects: Effects, details: Details): string {
  const { keys, changes } = action;
  const [key = ''] = keys;
  const [made, written] = [effects.created, effects.written].map((all) =>
    keys.filter((one) => all.some((other) => other.key === one && other.isDirect)),
  ) as [string[], string[]];
  const whole = nameApplication(keys, details);
  if (made.includes(key)) {
    const related = whole || nameRelation(key, details) || nameUse(action, details);
    const objects = nameObjects(made);
    return related || nameState(key, details) || translate('proposal:result.exists', { objects });
  }
  const told =
    nameDeletion(effects, keys, details) || nameUse(action, details) || nameMark(effects);
  if (told) return told;
  if (action.what === 'exec') return nameExit(action, details);
  if (action.what === 'load' || action.what === 'stopLoad') return nameLoad(details);
  const other = changes.find((one) => one.do !== 'request');
  if (other) return other.do === 'fault' ? nameFault(other.fault, details) : '';
  const isOnlyMarked = /^(?:Node|Pod)\//.test(key) && written.length > 0 && !titleField(action);
  const state = isOnlyMarked ? '' : whole || nameState(written[0] ?? key, details);
  if (state || written.length === 0) return state;
  return translate('proposal:result.changed', {
    objects: nameObjects(written),
    count: written.length,
  });
}

function nameOutcome(action: Action, details: Details): string {
  const { effects, keys } = action;
  if (action.what === 'read') return nameFound(action, details);
  if (!effects || effects.isPending) return '';
  if (effects.release) {
    const { did, name, revision } = effects.release;
    const title = did === 'uninstall' ? 'uninstalled' : 'release';
    return translate(`proposal:result.${title}`, literals({ name, revision }));
  }
  const [ruling] = effects.rulings;
  const [key = ''] = keys;
  if (ruling?.rule === 'budget' && key.startsWith('Node/')) {
    const names = { rule: nameObjects([ruling.source]), objects: nameObjects([key]) };
    return translate('proposal:result.blocksDrain', names);
  }
  if (action.rejection) return ruling?.subject.attempt === 'create' ? nameRuling(ruling) : '';
  if (ruling?.rule === 'selector') {
    const names = {
      rule: nameObjects([ruling.source]),
      objects: nameObjects([ruling.subject.key]),
    };
    return translate('proposal:result.unselects', names);
  }
  const decided = (ruling && nameRuling(ruling)) || nameJob(key, details);
  // A process of a machine has no key.
  const problem =
    problemOf(keys, details) ?? details.problems.find(({ at }) => at === action.subject);
  return decided || (problem ? nameProblem(problem) : nameChange(action, effects, details));
}

/** Returns the title of a slide about an action: what it has led to. Only if that is unknown, its name. */
export function nameResult(action: Action, details: Details): string {
  return nameOutcome(action, details) || nameAction(action);
}
