import * as v from 'valibot';
import type { ClusterCommand } from '../../../../engine/api/ClusterCommand.ts';
import { equalJson } from '../../../../engine/go/json/jsonValue.ts';
import { loadCommand } from '../../load.ts';
import type { TimedAction } from './TimedAction.ts';
import { TIMED_ACTION } from './TimedAction.ts';

/** Returns a value without its undefined fields. */
function plain<T>(value: T): T {
  return JSON.parse(JSON.stringify(value)) as T;
}

/** Returns the command of an action that is neither `run` nor `apply`. */
export function commandOf(action: TimedAction): ClusterCommand {
  const { fault, mode, scheduler, load, perSecond, request, query, headers, body } = action;
  if (fault) return { do: 'fault', fault };
  if (mode) return plain({ do: 'proxyMode', mode, scheduler });
  if (load) return loadCommand(load, perSecond);
  if (!request) return action.command as ClusterCommand;
  const [method = '', path = ''] = request.split(' ');
  return plain({ do: 'request', method, path, query, headers, body });
}

function shortFields(c: ClusterCommand): object {
  if (c.do === 'fault') return { fault: c.fault };
  if (c.do === 'proxyMode') return { mode: c.mode, scheduler: c.scheduler };
  if (c.do === 'load') return { load: c.command[1], perSecond: c.perSecond };
  if (c.do !== 'request') return {};
  return { request: `${c.method} ${c.path}`, query: c.query, headers: c.headers, body: c.body };
}

/** Returns the most readable fields of an action that sends exactly this command. */
export function commandFields(command: ClusterCommand): object {
  const fields = plain(shortFields(command));
  const read = v.safeParse(TIMED_ACTION, { ...fields, at: '0s' });
  const isSame = read.success && equalJson(commandOf(read.output), command);
  return isSame ? fields : { command: plain(command) };
}
