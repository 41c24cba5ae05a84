import type { ClusterCommand } from '../../../../../engine/api/ClusterCommand.ts';
import type { Effects } from '../../../../../protocol/effects.ts';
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
  /** Undefined for a line that only reads. */
  readonly effects?: Effects;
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

function ranked(all: readonly string[]): string[] {
  // A drain is about its node, and not about each Pod that it evicts.
  const keys = all[0]?.startsWith('Node/') ? all.filter((key) => !key.startsWith('Pod/')) : all;
  return [...new Set(RANKS.flatMap((rank) => keys.filter((key) => rank.test(key))))];
}

/** Returns the error with which the API server has answered a request that only reads. */
function readError({ reply }: Exchange): Action['rejection'] {
  const { code = 0, body } = reply?.response ?? {};
  const { message = '' } = (body ?? {}) as { message?: string };
  return code >= 400 ? { code, message } : undefined;
}

function rejectionOf({ rulings: [first] }: Effects): Action['rejection'] {
  if (first?.code === undefined) return undefined;
  return { code: first.code, message: first.rule === 'other' ? first.found.message : '' };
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
  const [effects, input] = await Promise.all([
    order({ ask: 'effects', until: at }),
    order({ ask: 'input' }),
  ]);
  const commands = input.commands.filter((command) => command.at <= at);
  // A line that a reload has cut off has no end.
  const lines = scripts.filter((one) => one.is === 'line' && (one.until || one === scripts.at(-1)));
  const lineAt = (time = 0) =>
    lines.findLast(({ from, until = at }) => from <= time && time <= until);
  const isNew = effects !== undefined && effects.at > since;
  const typed = lineAt(commands.at(-1)?.at);
  if (!isNew && typed && typed.from > since) {
    const range = { from: commands.length - 1, to: commands.length };
    // Reading the response would boot a second cluster of a preset's size.
    const [read] = input.config.preset ? [] : (await order({ ask: 'exchanges', ...range })).all;
    const result = { keys: read ? readKeys(read) : [], rejection: read && readError(read) };
    return { what: 'read', subject: '', isNew: true, changes: [], line: typed.text, ...result };
  }
  if (!effects) return undefined;
  const { what = 'other', subject = '' } =
    (await order({ ask: 'actionBefore', at: effects.at })) ?? {};
  const sent = commands.filter((one) => one.at >= effects.at && isChange(one.command));
  return {
    what,
    subject,
    isNew,
    effects,
    changes: sent.map(({ command }) => command),
    keys: ranked(effects.targets),
    line: writesSecret(sent) ? '' : (lineAt(effects.at)?.text ?? ''),
    rejection: rejectionOf(effects),
  };
}
