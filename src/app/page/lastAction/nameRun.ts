import { literal, literals } from '../../../protocol/markup.ts';
import { translate } from '../../base/kit/translate.ts';
import { commandInPod, fitsTitle, nameObjects } from './nameAction.ts';
import { nameState } from './nameState.ts';
import type { Action } from './readAction.ts';
import type { Details } from './readDetails.ts';
import { lookedUp } from './relatedKeys.ts';

/** Names how a command in a Pod has ended, or returns ''. Its output may be a secret, so it is no part of the title. */
export function nameExit(action: Action, details: Details): string {
  const { exitCode, keys } = action;
  if (exitCode === undefined) return '';
  const objects = nameObjects(keys);
  const command = commandInPod(action);
  const services = lookedUp(action, details);
  // `dig` succeeds even if the name does not exist.
  if (exitCode === 0 && services.length > 0 && !command.startsWith('dig '))
    return translate('proposal:result.resolves', { objects, others: nameObjects(services) });
  const end = exitCode === 0 ? 'succeeds' : 'fails';
  return fitsTitle(command)
    ? translate(`proposal:exit.${end}`, { objects, exitCode, command: literal(command) })
    : translate(`proposal:exit.${end}Long`, { objects, exitCode });
}

/** Names what a load, or its end, has led to; or returns ''. */
export function nameLoad(details: Details): string {
  const { load, application } = details;
  if (!load) return '';
  const scaled = application.namespaces
    .flatMap(({ workloads }) => workloads)
    .filter(({ gauge }) => gauge);
  const grown = scaled.find(({ gauge, wanted }) => wanted > gauge!.min);
  if (load.stoppedAt > 0) return nameState((grown ?? scaled[0])?.key ?? '', details);
  const total = load.results.reduce((sum, { recent }) => sum + recent, 0);
  const failed = load.results
    .filter(({ status }) => status < 0 || status >= 400)
    .reduce((sum, { recent }) => sum + recent, 0);
  if (total === 0) return '';
  const url = literals({ url: load.address });
  if (failed === total) return translate('proposal:load.allFail', url);
  if (failed > 0) return translate('proposal:load.someFail', url);
  return grown
    ? translate('proposal:load.scaled', { objects: nameObjects([grown.key]), count: grown.wanted })
    : translate('proposal:load.succeeds', url);
}
