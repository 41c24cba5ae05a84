import type { RecordedCommand } from '../../engine/api/ClusterCommand.ts';
import type { ClusterConfig } from '../../engine/api/ClusterConfig.ts';
import type { ClusterKeyframe } from '../../engine/Cluster.ts';
import { decodeBytes } from '../../engine/shell/text/decodeBytes.ts';
import { raiseEpoch } from '../../engine/sim/epoch.ts';
import type { ChangedBehavior, EarlierRelease } from '../../protocol/earlierWork.ts';
import { convertRecording } from './versions/convertRecording.ts';
import { presentConfig, presentState, releaseOf, STATE_VERSION } from './versions/stateChanges.ts';
import { asForeign } from './versions/foreignCommands.ts';

/** A cluster at a moment, with the input that led there. */
export interface Snapshot {
  readonly config: ClusterConfig;
  readonly commands: readonly RecordedCommand[];
  readonly cluster: ClusterKeyframe;
}

/** A snapshot that was read, and converted if it comes from an earlier release. */
export interface DecodedSnapshot extends Snapshot {
  readonly release: EarlierRelease | undefined;
  readonly changed: ChangedBehavior | undefined;
}

/** The root record. */
interface Stored extends Snapshot {
  /** Version of the state that the processes saved; absent: 1. */
  readonly state?: number;
}

const FORMAT = 'kubarium-2';

/** The first format: its root has no `state`, its end is not marked. */
const FORMAT_1 = 'kubarium-1';

/** Prefix of the last line, which holds the number of rows before it. */
const END = 'end ';

/** Encodes `undefined` in a row. */
const UNDEFINED = -1;

/**
 * Encodes a snapshot as a table of all strings, lists and records. Each is written once, so that
 * data shared between a cluster's members stays shared.
 */
export function encodeSnapshot({ config, commands, cluster }: Snapshot): Uint8Array {
  const table: unknown[] = [];
  const ids = new Map<unknown, number>();
  const idOf: IdOf = (v) => {
    let id = ids.get(v);
    if (id === undefined) {
      id = table.length;
      ids.set(v, id);
      table.push(v);
    }
    return id;
  };
  idOf({ config, commands, cluster, state: STATE_VERSION } satisfies Stored);
  const lines: string[] = [FORMAT];
  for (let i = 0; i < table.length; i++) lines.push(lineOf(table[i], idOf));
  lines.push(`${END}${table.length}`);
  return new TextEncoder().encode(lines.join('\n'));
}

type IdOf = (v: unknown) => number;

/** Encodes a number as text, a reference as a number, and `true`, `false`, `null` unchanged. */
function tokenOf(v: unknown, idOf: IdOf): string {
  if (v === undefined) return String(UNDEFINED);
  if (typeof v === 'number') return `"${v}"`;
  if (typeof v === 'boolean' || v === null) return String(v);
  return String(idOf(v));
}

function lineOf(v: unknown, idOf: IdOf): string {
  if (typeof v !== 'object' || v === null) return JSON.stringify(v);
  if (Array.isArray(v)) return `[${Array.from(v, (x) => tokenOf(x, idOf)).join()}]`;
  return `{${Object.entries(v)
    .map(([k, x]) => `${JSON.stringify(k)}:${tokenOf(x, idOf)}`)
    .join()}}`;
}

/** Parses a snapshot's rows. Throws when the text is not a snapshot or is truncated. */
function rowsOf(text: string): readonly unknown[] {
  // Git and editors change line ends and add a last one.
  const lines = text.trimEnd().split(text.includes('\r') ? /\r?\n/ : '\n');
  const format = lines.shift();
  if (format !== FORMAT && format !== FORMAT_1) {
    throw new Error(`not a snapshot of format ${FORMAT_1} or ${FORMAT}`);
  }
  if (format === FORMAT && lines.pop() !== `${END}${lines.length}`) {
    throw new Error('the snapshot was cut: its end is missing');
  }
  return lines.map((l) => JSON.parse(l) as unknown);
}

/** Builds records and lists from a table's rows and resolves their references. */
function linked(rows: readonly unknown[]): readonly unknown[] {
  const made = rows.map((r) => {
    if (typeof r !== 'object' || r === null) return r;
    return Array.isArray(r) ? [] : {};
  });
  const read = (token: unknown): unknown => {
    if (typeof token === 'string') return Number(token);
    if (typeof token !== 'number') return token;
    if (token >= made.length) throw new Error('the snapshot was cut: it refers to missing rows');
    return token === UNDEFINED ? undefined : made[token];
  };
  let epoch = 0;
  rows.forEach((r, i) => {
    if (Array.isArray(r)) {
      for (const token of r) (made[i] as unknown[]).push(read(token));
    } else if (typeof r === 'object' && r !== null) {
      const into = made[i] as Record<string, unknown>;
      for (const [k, token] of Object.entries(r)) into[k] = read(token);
      if (typeof into['e'] === 'number') epoch = Math.max(epoch, into['e']);
    }
  });
  raiseEpoch(epoch);
  return made;
}

function isStored(v: unknown): v is Stored {
  const { config, commands, cluster } = (v ?? {}) as Partial<Stored>;
  return Array.isArray(config?.controlPlanes) && Array.isArray(commands) && !!cluster?.sim?.actors;
}

/** Reads a snapshot of any format. Throws on invalid bytes. */
export function decodeSnapshot(bytes: Uint8Array): DecodedSnapshot {
  const decoded = decodeBytes(bytes);
  if ('refused' in decoded)
    throw new Error(`not a snapshot: line ${decoded.line} is no text in UTF-8 or UTF-16`);
  const [root] = linked(rowsOf(decoded.text));
  if (!isStored(root)) throw new Error('the snapshot holds no cluster');
  const { state = 1 } = root;
  if (state > STATE_VERSION) throw new Error('a newer version of Kubarium made the snapshot');
  const [config, release] = [presentConfig(root.config), releaseOf(root.config, state)];
  const cluster = presentState(root.cluster, config, state);
  const { now: at, seq, steps: step } = cluster.sim;
  const history = state < STATE_VERSION ? asForeign(root.commands) : root.commands;
  const { commands, changed } = convertRecording(
    { config, commands: history, until: { at, seq, step } },
    release,
    { cluster, commands: history.length },
  );
  return { config, commands, cluster, release, changed };
}
