import * as v from 'valibot';
import type { ClusterCommand } from '../../../../engine/api/ClusterCommand.ts';
import { PARTS } from '../../Lesson.ts';
import { parseInstants } from './instants.ts';

const { words, step } = PARTS;
const { run, apply, fault, mode, scheduler, load, perSecond, mayFail } = step.entries;

const instants = v.pipe(
  words,
  v.check((text) => parseInstants(text) !== undefined, 'expected 12.5s, 12.5s +3ms … (≤ 21600s)'),
  v.transform((text) => parseInstants(text)!),
);

/** The schema of one time on the cluster's clock. Its output is virtual time, µs. */
export const MOMENT = v.pipe(
  instants,
  v.check((all) => all.length === 1, 'expected 12.5s'),
  v.transform(([only]) => only!.at),
);

const machine = v.string();
const argv = v.array(v.string());
const request = { method: v.string(), path: v.string() };

function named<E extends v.ObjectEntries>(name: ClusterCommand['do'], entries: E) {
  return v.looseObject({ do: v.literal(name), ...entries });
}

/** The cluster checks the values when it gets the command. */
const command = v.variant('do', [
  named('request', request),
  named('open', { request: v.looseObject(request) }),
  named('cancel', { ticket: v.number() }),
  named('fault', { fault: v.looseObject({ kind: v.string(), target: v.string() }) }),
  named('traffic', { from: v.looseObject({ at: v.string() }), command: argv }),
  named('load', { command: argv, perSecond: v.number() }),
  named('stopLoad', {}),
  named('configureScheduler', { configuration: v.unknown() }),
  named('writeFile', { machine, path: v.string(), file: v.nullable(v.looseObject({})) }),
  named('reloadUnits', { machine }),
  named('kubeadm', { machine, step: v.string() }),
  named('break', { machine, step: v.string(), fault: v.string() }),
  named('addWorker', {}),
  named('resizeMachine', { machine }),
  named('removeWorker', { machine }),
  named('podNetwork', { backend: v.string() }),
  named('tunnelPort', { machine, isBlocked: v.boolean() }),
  named('clearRules', { machine }),
  named('describeImage', { image: v.string(), description: v.string() }),
  named('proxyMode', { mode: v.string() }),
]);

const KINDS = ['run', 'apply', 'fault', 'mode', 'load', 'request', 'command'];

/** The schema of an action that happens at exact times, one for each request that it sends. */
export const TIMED_ACTION = v.pipe(
  v.strictObject({
    at: instants,
    run,
    apply,
    namespace: v.optional(words),
    files: v.optional(v.record(v.string(), words)),
    mayFail,
    interrupted: v.optional(v.boolean()),
    fault,
    mode,
    scheduler,
    load,
    perSecond,
    request: v.optional(v.pipe(words, v.regex(/^[A-Z]+ \/\S*$/, 'expected GET /api/v1/pods'))),
    query: v.optional(v.record(v.string(), v.union([v.string(), argv]))),
    headers: v.optional(v.record(v.string(), v.string())),
    body: v.optional(v.unknown()),
    command: v.optional(command),
  }),
  v.check((a) => KINDS.filter((kind) => kind in a).length === 1, `oneOf ${KINDS.join(', ')}`),
);

/** An action with its times. */
export type TimedAction = v.InferOutput<typeof TIMED_ACTION>;
