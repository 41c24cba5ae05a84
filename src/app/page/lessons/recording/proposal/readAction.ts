import type { ClusterCommand } from '../../../../../engine/api/ClusterCommand.ts';
import type { Exchange } from '../../../../../protocol/Exchange.ts';
import { isChange } from '../../../../../protocol/isChange.ts';
import type { LastAction } from '../../../../../protocol/lastAction.ts';
import type { SendOrder } from '../../../../../protocol/orders.ts';
import type { NotedScript } from '../../../../../protocol/Script.ts';
import { keyOfRow } from '../../../../base/stores/keyOfRow.ts';
import { kindNameOf, objectRef } from '../../../../base/story/objectKey.ts';
import { writesSecret } from '../../../../panels/share/secrets.ts';

/** What the teacher did last. `what` is `read` for a line that changed nothing. */
export interface Action extends Pick<LastAction, 'what' | 'subject'> {
  /** It happened after the previous slide. */
  readonly isNew: boolean;
  /** The API server has not responded yet, so the picture may still show the state before it. */
  readonly isPending?: boolean;
  readonly changes: readonly ClusterCommand[];
  /** The keys of its objects, the most telling one first. */
  readonly keys: readonly string[];
  /** The line that was typed for it, if that may be shown; or ''. */
  readonly line: string;
  readonly rejection: { readonly code: number; readonly message: string } | undefined;
}

/** Where the teacher's actions are read from. */
export interface ActionSources {
  readonly order: SendOrder;
  readonly scripts: readonly NotedScript[];
}

/** A manifest is usually about the first of these that it contains, and the rest supports that. */
const RANKS = [
  /^(HorizontalPodAutoscaler|NetworkPolicy|Ingress|HTTPRoute|Node)\//,
  /^(Deployment|StatefulSet|DaemonSet|ReplicaSet|CronJob|Job|Pod)\//,
  /^(?!Namespace\/)/,
  /^/,
];

const WRITES = ['POST', 'PATCH', 'DELETE'];

function ranked(all: readonly string[]): string[] {
  // A drain is about its node, and not about each Pod that it evicts.
  const keys = all[0]?.startsWith('Node/') ? all.filter((key) => !key.startsWith('Pod/')) : all;
  return [...new Set(RANKS.flatMap((rank) => keys.filter((key) => rank.test(key))))];
}

/** Returns the error that a request ended with. kubectl repeats some requests until they succeed. */
function rejectionOf(sent: readonly Exchange[]): Action['rejection'] {
  const attempts = new Map(
    sent.map(({ command, reply }) => [JSON.stringify(command), reply?.response]),
  );
  const failed = [...attempts.values()].find((response) => response && response.code >= 400);
  const { message = '' } = (failed?.body ?? {}) as { message?: string };
  return failed && { code: failed.code, message };
}

function readKeys({ command }: Exchange): string[] {
  const read = objectRef(command.do === 'request' ? command.path : '');
  return read.name ? [keyOfRow(kindNameOf(read.resource), read)] : [];
}

/**
 * Returns the last change up to `at`. A later line that only reads is taken as a look at its result,
 * unless the slide at `since` already came after that change. Times are µs.
 */
export async function readAction(
  { since, at }: { readonly since: number; readonly at: number },
  { order, scripts }: ActionSources,
): Promise<Action | undefined> {
  const [change, input] = await Promise.all([
    order({ ask: 'actionBefore', at }),
    order({ ask: 'input' }),
  ]);
  // Reading the responses would boot a second cluster of that size.
  if (input.config.preset) return undefined;
  const commands = input.commands.filter((command) => command.at <= at);
  // A line that a reload has cut off has no end.
  const lines = scripts.filter((one) => one.is === 'line' && (one.until || one === scripts.at(-1)));
  const lineAt = (time = 0) =>
    lines.findLast(({ from, until = at }) => from <= time && time <= until);
  const isNew = change !== undefined && change.at > since;
  const typed = lineAt(commands.at(-1)?.at);
  if (!isNew && typed && typed.from > since) {
    const { all } = await order({
      ask: 'exchanges',
      from: commands.length - 1,
      to: commands.length,
    });
    const result = { keys: all.flatMap(readKeys), rejection: rejectionOf(all) };
    return { what: 'read', subject: '', isNew: true, changes: [], line: typed.text, ...result };
  }
  if (!change) return undefined;
  const { all } = await order({
    ask: 'exchanges',
    from: commands.findIndex((command) => command.at >= change.at),
    to: commands.findLastIndex(({ command }) => isChange(command)) + 1,
  });
  const sent = all.filter(({ command }) => isChange(command));
  return {
    ...change,
    isNew,
    isPending: WRITES.includes(change.what) && sent.length > 0 && !sent.at(-1)!.reply,
    changes: sent.map(({ command }) => command),
    keys: ranked(change.targets.map((target) => keyOfRow(kindNameOf(target.resource), target))),
    line: writesSecret(sent) ? '' : (lineAt(change.at)?.text ?? ''),
    rejection: rejectionOf(sent),
  };
}
