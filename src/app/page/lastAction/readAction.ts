import type { ClusterCommand } from '../../../engine/api/ClusterCommand.ts';
import type { ExecResult } from '../../../engine/api/Request.ts';
import type { Effects, RuleName, Ruling } from '../../../protocol/effects.ts';
import type { Exchange } from '../../../protocol/Exchange.ts';
import { isChange } from '../../../protocol/isChange.ts';
import type { LastAction } from '../../../protocol/lastAction.ts';
import type { SendOrder } from '../../../protocol/orders.ts';
import type { NotedScript } from '../../../protocol/Script.ts';
import { can } from '../../base/stores/permissions.ts';
import { writesSecret } from '../../panels/share/secrets.ts';
import type { Finding } from '../../../protocol/problems.ts';
import type { Look, Rejection } from './readLook.ts';
import { keysInPath, readLook } from './readLook.ts';

/** What the teacher did last. `what` is `read` for a line that changed nothing. */
export interface Action
  extends Pick<LastAction, 'what' | 'subject'>, Partial<Pick<Look, 'read' | 'listed'>> {
  /** It happened after the previous slide. */
  readonly isNew: boolean;
  /** Absent for a line that only reads, and while the causes of faults are hidden. */
  readonly effects?: Effects;
  readonly changes: readonly ClusterCommand[];
  /** The last update since the previous slide, even if a command in a Pod has followed it. */
  readonly written?: Effects['written'] | undefined;
  /** How its only command in a Pod has ended. */
  readonly exitCode?: number | undefined;
  /** The rules that have decided something only because an earlier subject has left them behind. */
  readonly leftovers: readonly RuleName[];
  /** The keys of its objects, the most telling one first. */
  readonly keys: readonly string[];
  /** What was aimed at since the slide before the previous one, and is therefore fresh in the audience's mind. */
  readonly recent: readonly string[];
  /** The objects that were updated or deleted since then, but before this action. */
  readonly changedBefore: readonly string[];
  /** The last line since the previous slide, which may only have looked at its result; or ''. */
  readonly lastLine: string;
  /** The line that was typed for it, if that may be shown; or ''. */
  readonly line: string;
  readonly rejection: Rejection | undefined;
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

/** Returns the exit code of the only command that some requests have run in a Pod, unless that was a shell session. */
function exitCodeOf(all: readonly Exchange[]): number | undefined {
  if (all.some(({ command }) => command.do === 'request' && command.query?.['tty'] === 'true'))
    return undefined;
  const codes = all.flatMap(
    ({ reply }) => (reply?.response.body as Partial<ExecResult> | undefined)?.exitCode ?? [],
  );
  return codes.length === 1 ? codes[0] : undefined;
}

async function rejectionOf(
  { rulings: [first] }: Effects,
  readExchanges: () => Promise<readonly Exchange[]>,
): Promise<Action['rejection']> {
  if (first?.code === undefined) return undefined;
  if (first.rule !== 'other') return { code: first.code, message: '' };
  const all = first.code === 403 ? await readExchanges() : [];
  const [denied] = all.flatMap(({ command, reply }) => (isChange(command) && reply?.denied) || []);
  return { code: first.code, message: first.found.message, denied };
}

/** A node that was cordoned before is no target of its drain. */
function drainedNodes(line = ''): string[] {
  const [, name] = /\sdrain\s+(?:nodes?\/)?([a-z\d][\w.-]*)/.exec(line) ?? [];
  return name ? [`Node/${name}`] : [];
}

/** Returns the keys of the objects that were updated or deleted between two times. */
function changedKeys(
  commands: readonly { readonly at: number; readonly command: ClusterCommand }[],
  from: number,
  until: number,
): string[] {
  return commands
    .filter(({ at }) => from < at && at < until)
    .filter(
      ({ command }) => command.do === 'request' && /^(?:PATCH|PUT|DELETE)$/.test(command.method),
    )
    .flatMap(keysInPath);
}

/** A taint, a default or a warning touches every later Pod, but is the subject only soon after it was set. */
function isLeftover(ruling: Ruling, recent: readonly string[]): boolean {
  if (ruling.outcome === 'refused') return false;
  if (ruling.rule === 'taint') {
    const tainted = ruling.required.nodes.filter(({ taint }) => taint);
    return (
      ruling.found.tolerations.length === 0 && !tainted.some(({ node }) => recent.includes(node))
    );
  }
  const isSetting = ruling.rule === 'limitDefault' || ruling.rule === 'podSecurity';
  return isSetting && !recent.includes(ruling.source) && !recent.includes(ruling.place);
}

function leftoversOf(effects: Effects | undefined, recent: Effects | undefined): Ruling[] {
  return effects?.rulings.filter((one) => isLeftover(one, recent?.targets ?? [])) ?? [];
}

/** A label on a workload changes nothing for its Pods, so whatever refuses them did so before. */
function precedesLabel({ outcome, code, subject }: Ruling, { written, created }: Effects): boolean {
  const { fields } = written.find(({ key }) => key === subject.workload) ?? {};
  const isLabeled = fields?.every(({ path }) => path.startsWith('metadata.')) ?? false;
  return outcome === 'refused' && code === undefined && isLabeled && created.length === 0;
}

const namesOf = (rulings: readonly Ruling[]): RuleName[] => [
  ...new Set(rulings.map(({ rule }) => rule)),
];

/** Returns the updates of an object that a problem depends on, such as a workload's ConfigMap. */
export function causingWrites({ written = [] }: Action, { other }: Finding): Effects['written'] {
  return written.filter(({ key, isDirect }) => isDirect && key === other);
}

/** The times of a new slide, of the one before it, and of the one before that, µs. */
export interface SlideTimes {
  readonly at: number;
  readonly since: number;
  readonly earlier: number;
}

/**
 * Returns the last change up to `at`. A later line that only reads is taken as a look at its result,
 * unless the slide at `since` already came after that change. Times are µs.
 */
export async function readAction(
  { at, since, earlier }: SlideTimes,
  { order, scripts }: ActionSources,
): Promise<Action | undefined> {
  const [last, recent, write, input] = await Promise.all([
    order({ ask: 'effects', until: at }),
    order({ ask: 'effects', since: earlier, until: at }),
    order({ ask: 'effects', until: at, onlyWrites: true }),
    order({ ask: 'input' }),
  ]);
  const commands = input.commands.filter((command) => command.at <= at);
  // A line that a reload has cut off has no end.
  const lines = scripts.filter((one) => one.is === 'line' && (one.until || one === scripts.at(-1)));
  const lineAt = (time = 0) =>
    lines.findLast(({ from, until = at }) => from <= time && time <= until);
  const isNew = last !== undefined && last.at > since;
  const typed = lineAt(commands.at(-1)?.at);
  const lastLine = typed && typed.from > since ? typed.text : '';
  const changedBefore = changedKeys(commands, earlier, last?.at ?? 0);
  const context = { recent: recent?.targets ?? [], changedBefore, lastLine };
  // Reading a response would boot a second cluster of a preset's size.
  const exchangesFrom = async (from: number) =>
    input.config.preset ? [] : (await order({ ask: 'exchanges', from, to: commands.length })).all;
  if (!isNew && lastLine) {
    const all = await exchangesFrom(commands.findIndex((one) => one.at >= typed!.from));
    const nothing = { subject: '', changes: [], leftovers: namesOf(leftoversOf(last, recent)) };
    const look = readLook(lastLine, all);
    return { what: 'read', isNew: true, line: lastLine, ...context, ...nothing, ...look };
  }
  if (!last) return undefined;
  const { what = 'other', subject = '' } =
    (await order({ ask: 'actionBefore', at: last.at })) ?? {};
  // At a high pace, the attempts of one `kubectl drain` are too far apart to count as one action.
  const drain =
    what === 'eviction'
      ? lines.findLast(
          ({ from, until = at, text }) =>
            from <= last.at && last.at <= until && /\sdrain\s/.test(text),
        )
      : undefined;
  const whole = (drain && (await order({ ask: 'effects', since: drain.from, until: at }))) ?? last;
  const stale = leftoversOf(whole, recent);
  const rulings = whole.rulings.filter((one) => !stale.includes(one) && !precedesLabel(one, whole));
  const effects = { ...whole, rulings };
  const sent = commands.filter((one) => one.at >= effects.at && isChange(one.command));
  const readExchanges = () => exchangesFrom(commands.indexOf(sent[0]!));
  return {
    what,
    subject,
    isNew,
    ...context,
    ...(can('seeCauses') && { effects }),
    written: write && write.at > since ? write.written : [],
    changes: sent.map(({ command }) => command),
    keys: ranked([...drainedNodes(drain?.text), ...effects.targets]),
    leftovers: namesOf(stale),
    line: writesSecret(sent) ? '' : (lineAt(effects.at)?.text ?? ''),
    rejection: await rejectionOf(effects, readExchanges),
    exitCode: what === 'exec' ? exitCodeOf(await readExchanges()) : undefined,
  };
}
