import { stringify } from 'yaml';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import { LAST_APPLIED } from '../../../engine/api/meta/lastApplied.ts';
import { commandFields } from '../../../course/lessons/lecture/timed/commandFields.ts';
import { formatInstants } from '../../../course/lessons/lecture/timed/instants.ts';
import { objectCall } from '../../../course/lessons/lecture/timed/ObjectCall.ts';
import { variablesIn } from '../../../course/lessons/variables.ts';
import type { Exchange } from '../../../protocol/Exchange.ts';
import type { NotedScript } from '../../../protocol/Script.ts';
import { historyOf } from '../../panels/share/history.ts';
import { writesSecret } from '../../panels/share/secrets.ts';
import { editsOf } from '../lectures/evidence/editsOf.ts';
import type { Tape } from './matchScript.ts';
import { matchScript } from './matchScript.ts';
import type { RecordedAction } from './Recording.ts';

function callOf({ command, reply }: Exchange) {
  return command.do === 'request' && reply ? objectCall(command, reply.response) : [];
}

function actionOf(sent: readonly Exchange[], fields: object, { all }: Tape): RecordedAction {
  const previous = all.findLast((one) => one.index < sent[0]!.index && callOf(one).length > 0);
  const edits = editsOf(sent.flatMap(callOf), previous && callOf(previous)[0]);
  const { reads, isIncomplete } = historyOf(sent);
  return {
    ...(edits.length > 0 && { edits }),
    ...(!isIncomplete && { reads: [...reads] }),
    commands: sent.map(({ index }) => index),
    at: sent[0]!.instant.at,
    writesSecret: writesSecret(sent),
    fields: { ...fields, at: formatInstants(sent.map(({ instant }) => instant)) },
  };
}

/** Recovers the manifest of an Apply that was not noted, from the annotation that kubectl sends. */
function appliedBy({ command, instant }: Exchange, read: Exchange): NotedScript | undefined {
  const body = command.do === 'request' ? (command.body as KubeObject | undefined) : undefined;
  const applied = body?.metadata?.annotations?.[LAST_APPLIED];
  if (applied === undefined) return undefined;
  try {
    const text = stringify(JSON.parse(applied), { version: '1.1', lineWidth: 0 });
    const times = { from: read.instant.at, until: instant.at };
    return { is: 'manifest', text, namespace: 'default', files: {}, ok: true, ...times };
  } catch {
    // Users can write any text into the annotation.
    return undefined;
  }
}

/**
 * Turns the free commands of a tape into actions. A script replaces the commands that it provably
 * sends, and every other command becomes an action of its own, so nothing is left out.
 */
export async function transcribe(tape: Tape, scripts: readonly NotedScript[]) {
  const actions: RecordedAction[] = [];
  const attempt = async (noted: NotedScript | undefined): Promise<void> => {
    const match = noted && (await matchScript(noted, tape));
    if (!match) return;
    const { script, sent, ok, output, written } = match;
    for (const exchange of sent) tape.free.delete(exchange);
    const ending = ok === undefined ? { interrupted: true } : ok ? {} : { mayFail: true };
    const isRunning = ok === undefined && (noted.until ?? Infinity) >= tape.end;
    const action = actionOf(sent, ending, tape);
    action.reads?.push(...written.map((name) => ({ name, by: script.text })));
    actions.push({ ...action, script, output, isRunning });
  };
  // Of two scripts at the same virtual time, the older one was undone.
  for (const noted of scripts.toReversed())
    if (noted.is !== 'line' || variablesIn(noted.text).length === 0) await attempt(noted);
  const rest = [...tape.free];
  for (const [i, exchange] of rest.slice(1).entries()) await attempt(appliedBy(exchange, rest[i]!));
  for (const exchange of tape.free)
    actions.push(actionOf([exchange], commandFields(exchange.command), tape));
  return actions;
}
