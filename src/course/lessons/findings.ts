import { statusCells } from '../../engine/api/core/pod/statusCells.ts';
import { rolloutOf } from '../../engine/api/helpers/rollout.ts';
import { isReady, WORKLOADS } from './isReady.ts';

/** What a check has found instead. The page has a text for each code (`found.CODE`). */
export interface Finding {
  readonly code:
    | 'missing'
    | 'elsewhere'
    | 'misnamed'
    | 'deleted'
    | 'otherNamespace'
    | 'none'
    | 'present'
    | 'terminating'
    | 'noPods'
    | 'uncounted'
    | 'rolling'
    | 'unreadyPods'
    | 'podState'
    | 'incomplete'
    | 'unready'
    | 'noName'
    | 'refused'
    | 'timeout'
    | 'status'
    | 'noClient'
    | 'noContainer'
    | 'noLoad'
    | 'youngLoad'
    | 'loadErrors'
    | 'pastErrors'
    | 'noErrors'
    | 'later'
    | 'answers'
    | 'failed'
    | 'succeeded'
    | 'unsent'
    | 'unanswered'
    | 'sent'
    | 'blankFiles'
    | 'brokenFile'
    | 'onlyInFile'
    | 'inNoFile'
    | 'twice'
    | 'unapplied'
    | 'byCommand'
    | 'value'
    | 'unset'
    | 'false'
    | 'replaced'
    | 'unchanged'
    | 'unread';
  readonly values?: Readonly<Record<string, string | number>>;
}

const SHOWN_MAX = 100;

/** Returns the beginning of a value, on one line. */
export function excerpt(value: string): string {
  const line = value.slice(0, 4 * SHOWN_MAX).replace(/\s+/g, ' ');
  return line.length > SHOWN_MAX ? `${line.slice(0, SHOWN_MAX)}…` : line;
}

interface Stored {
  readonly kind?: string;
  readonly metadata?: { readonly name?: string; readonly deletionTimestamp?: unknown };
}

/** Describes the first object that is not ready, by no more than `kubectl get` prints. */
export function unreadyFinding(items: readonly Stored[], now: number): Finding {
  const object = items.find((o) => !isReady(o))!;
  const { kind = '', metadata } = object;
  const name = metadata?.name ?? '';
  if (metadata?.deletionTimestamp) return { code: 'terminating', values: { name } };
  if (kind === 'Pod') {
    const [ready, state] = statusCells(object as Parameters<typeof statusCells>[0], now);
    // The containers of a Pod on a lost node are still listed as ready.
    const [some, all] = ready.split('/');
    if (some !== all) return { code: 'podState', values: { name, ready, state } };
  }
  if (!WORKLOADS.has(kind))
    return { code: kind === 'Job' ? 'incomplete' : 'unready', values: { name } };
  const { wanted, total, updated, ready } = rolloutOf(object);
  if (wanted === 0) return { code: 'noPods', values: { name } };
  // These numbers would describe a finished rollout, so they are still those of the previous one.
  if ([total, updated, ready].every((count) => count === wanted)) return { code: 'uncounted' };
  if (updated < total || ready >= wanted)
    return { code: 'rolling', values: { updated, old: Math.max(0, total - updated), ready } };
  return { code: 'unreadyPods', values: { ready, wanted } };
}

/** Describes a failed request by curl's message. */
export function requestFinding(output: string): Finding {
  const [, exit, message = ''] = /curl: \((\d+)\) (.*)/.exec(output) ?? [];
  if (exit === '6' || message.startsWith('Resolving')) return { code: 'noName' };
  if (exit === '7') return { code: 'refused' };
  if (exit === '28') return { code: 'timeout' };
  if (exit === '22') return { code: 'status', values: { status: message.slice(-3) } };
  return commandFinding(output);
}

/** Describes a failed command by its output. */
export function commandFinding(output: string): Finding {
  const [, name] = /^Error from server \(NotFound\): \S+ "(.+)" not found$/.exec(output) ?? [];
  if (name) return { code: 'missing', values: { name } };
  const hasNoContainer =
    /container not found|does not have a host assigned|pod is not running/.test(output);
  return hasNoContainer
    ? { code: 'noContainer' }
    : { code: 'failed', values: { output: excerpt(output) } };
}

/** Describes why a check could not be read. */
export function errorFinding(error: string): Finding {
  const [, name] = /^no running container in Pod \S+\/(\S+)$/.exec(error) ?? [];
  if (name) return { code: 'noClient', values: { name } };
  if (/^(no such key|index out of bounds)/.test(error)) return { code: 'unset' };
  return { code: 'unread', values: { error: excerpt(error) } };
}
