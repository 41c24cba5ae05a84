import type { Effects, Ruling } from '../../../../protocol/effects.ts';
import { literals } from '../../../../protocol/markup.ts';
import { translate } from '../../../base/kit/translate.ts';
import {
  describeApplication,
  describeDeletedService,
  describeEvictions,
  describeNamespace,
  describePods,
  describeRelease,
  describeWritten,
} from './describeChanges.ts';
import { describeNodes, describeObjects, stateOf, describeProblem } from './describeObjects.ts';
import { describePlacement } from './describePlacement.ts';
import {
  describeAutoscaling,
  describeNewUses,
  describeRecords,
  describeSelection,
} from '../../lastAction/describeRelations.ts';
import { describeRuling, describeStanding, nameSubject } from '../../lastAction/describeRuling.ts';
import { titleField } from '../../lastAction/nameAction.ts';
import type { Action } from '../../lastAction/readAction.ts';
import type { Details } from '../../lastAction/readDetails.ts';
import { workloadIn, problemOf } from '../../lastAction/readDetails.ts';
import { lookedUp } from '../../lastAction/relatedKeys.ts';
import { causingWrites } from '../../lastAction/readAction.ts';

function describeRejection({ code, message }: NonNullable<Action['rejection']>): string {
  const user = /User "([^"]+)" cannot/.exec(message)?.[1];
  if (user) return translate('proposal:rejected.user', literals({ user, code }));
  return translate(code === 422 ? 'proposal:rejected.invalid' : 'proposal:rejected', { code });
}

function sentenceOf(ruling: Ruling | undefined): string {
  return ruling ? describeRuling(ruling, ruling.code !== undefined) : '';
}

/** Returns the text for an action that was refused, has preempted Pods or is a command of Helm; or ''. */
export function describeDecisive(action: Action): string {
  const { effects, rejection } = action;
  const [first] = effects?.rulings ?? [];
  if (first?.rule === 'priority')
    return `${sentenceOf(first)} ${stateOf(first.subject.key)}`.trim();
  const refusal = first?.outcome === 'refused' || first?.rule === 'path' ? sentenceOf(first) : '';
  if (refusal && first?.subject.attempt === 'schedule')
    return `${describeEvictions(action)} ${refusal}`.trim();
  if (refusal || rejection) return refusal || describeRejection(rejection!);
  return effects ? describeRelease(effects) : '';
}

/** Names the replacements of evicted Pods that still have no node; or returns ''. */
function describeStranded({ deleted, rulings }: Effects): string {
  const waiting = rulings.find(
    ({ subject, outcome }) => subject.attempt === 'schedule' && outcome === 'refused',
  );
  if (!waiting || !deleted.some(({ why }) => why === 'evicted')) return '';
  return translate('proposal:outcome.schedule', { subject: nameSubject(waiting.subject) });
}

function isCordon(action: Action): boolean {
  const { name, after } = titleField(action) ?? {};
  return name === 'unschedulable' && after === 'true' && action.effects?.deleted.length === 0;
}

/** Returns the text for any other action: what it has changed, and the state of its objects. */
export function describeResult(action: Action, details: Details): string {
  const { what, keys, effects } = action;
  if (what === 'load' || what === 'stopLoad') return describeAutoscaling(details.application) ?? '';
  const { method, path } = action.read?.do === 'request' ? action.read : {};
  if (method === 'GET' && path === '/api/v1/nodes' && !action.rejection) return describeNodes();
  if (!effects) return describeObjects(keys, details);
  const problem = problemOf(keys, details);
  const cause = problem && describeWritten({ written: causingWrites(action, problem) });
  if (cause) return `${cause} ${describeProblem(problem)}`;
  const whole = problem ? '' : describeApplication(action, details);
  if (whole) return whole;
  const uses = describeNewUses(action, details.application);
  const rules = details.standing
    .filter(({ source }) => keys.includes(source))
    .map(describeStanding);
  const isUnselected = effects.rulings[0]?.rule === 'selector';
  const isTold = [...rules, ...uses].some(Boolean) || isUnselected || titleField(action);
  const news = [
    sentenceOf(effects.rulings[0]),
    ...rules,
    ...uses,
    isTold ? '' : describeWritten(effects),
    describeEvictions(action) || describePods(effects, details),
    describeDeletedService(action, details),
    ...describeSelection(action, details.application),
    describeStranded(effects),
    ...keys.map((key) => describePlacement(key, details)),
    isCordon(action) ? translate('proposal:cordoned') : '',
    describeNamespace(effects),
  ];
  const services = what === 'exec' ? lookedUp(action, details) : [];
  // An egress policy may have kept the lookup from reaching the DNS server.
  const isIsolated = workloadIn(details.application, keys[0] ?? '')?.egress !== undefined;
  const records = isIsolated ? [] : describeRecords(services, details.application);
  if (services.length > 0) return describeObjects(services, details, records);
  // The workload of a deleted Pod tells more than the Pod's absence.
  const owners = keys.map((key) => {
    const { workload = key } = effects.deleted.find((one) => one.key === key) ?? {};
    return details.pods.has(key) ? key : workload;
  });
  return describeObjects(owners, details, news);
}
