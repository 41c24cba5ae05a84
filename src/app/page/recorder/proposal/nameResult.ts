import type { AppWorkload } from '../../../../protocol/application.ts';
import type { Ruling } from '../../../../protocol/effects.ts';
import type { Finding, ProblemId } from '../../../../protocol/problems.ts';
import { translate } from '../../../base/kit/translate.ts';
import { newUses } from './describeRelations.ts';
import { nameSubject } from './describeRuling.ts';
import { nameAction, nameObjects } from './nameAction.ts';
import type { Action } from './readAction.ts';
import type { Details } from './readDetails.ts';
import { problemOf, workloadIn } from './readDetails.ts';
import { causingWrites } from './readAction.ts';

/** The problems that a class causes on purpose, with the key of their title. */
const PROBLEM_TITLES = {
  'image-not-found': 'noImage',
  'out-of-memory': 'outOfMemory',
  'liveness-restarts': 'liveness',
  'container-crashes': 'crashes',
  'readiness-fails': 'readiness',
  'env-outdated': 'outdated',
  'selector-matches-nothing': 'noPods',
} as const satisfies Partial<Record<ProblemId, string>>;

const hasTitle = (id: ProblemId): id is keyof typeof PROBLEM_TITLES => id in PROBLEM_TITLES;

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

function nameProblem({ id, at }: Finding): string {
  const objects = nameObjects([at]);
  return hasTitle(id) ? translate(`proposal:result.${PROBLEM_TITLES[id]}`, { objects }) : '';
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

/** Names how many Pods a new workload runs once all of them are ready, or returns ''. */
function nameRunning(key: string, { application }: Details): string {
  const { ready = 0, wanted } = workloadIn(application, key) ?? {};
  const isReplicated = /^(?:Deployment|ReplicaSet|StatefulSet|DaemonSet)\//.test(key);
  return isReplicated && ready > 0 && ready === wanted
    ? translate('proposal:result.runs', { objects: nameObjects([key]), count: ready })
    : '';
}

function nameUse(action: Action, { application }: Details): string {
  const [first, ...rest] = newUses(action, application);
  if (!first) return '';
  const used = [first, ...rest.filter(({ user }) => user === first.user)].map((one) => one.object);
  const names = { objects: nameObjects([first.user.key]), others: nameObjects([...new Set(used)]) };
  return translate('proposal:result.uses', names);
}

function nameOutcome(action: Action, details: Details): string {
  const { effects, keys } = action;
  if (!effects || effects.isPending || effects.release) return '';
  const [ruling] = effects.rulings;
  const [key = ''] = keys;
  if (ruling?.rule === 'budget' && key.startsWith('Node/')) {
    const names = { rule: nameObjects([ruling.source]), objects: nameObjects([key]) };
    return translate('proposal:result.blocksDrain', names);
  }
  if (action.rejection) return ruling?.subject.attempt === 'create' ? nameRuling(ruling) : '';
  const problem = problemOf(keys, details);
  if (ruling?.rule === 'selector') {
    const names = {
      rule: nameObjects([ruling.source]),
      objects: nameObjects([ruling.subject.key]),
    };
    return translate('proposal:result.unselects', names);
  }
  const caused = problem && causingWrites(action, problem).length > 0 && nameProblem(problem);
  if (caused) return caused;
  // The name of any other action already says what it has changed.
  if (!effects.created.some((one) => one.key === key && one.isDirect))
    return problem || ruling ? '' : nameUse(action, details);
  const decided = (ruling && nameRuling(ruling)) || nameJob(key, details);
  if (decided || problem) return decided || nameProblem(problem!);
  return nameRelation(key, details) || nameUse(action, details) || nameRunning(key, details);
}

/** Returns the title of a slide about an action: what it has led to, or else its name. */
export function nameResult(action: Action, details: Details): string {
  return nameOutcome(action, details) || nameAction(action);
}
