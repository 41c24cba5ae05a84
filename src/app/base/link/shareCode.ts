import type { EarlierMarks } from '../../../protocol/earlierWork.ts';
import { isKnownVersion } from '../../../engine/api/oldNumbers.ts';
import type { PodOutline } from '../../../protocol/PodOutline.ts';
import { isPodOutline } from '../../../protocol/PodOutline.ts';
import type { RunInput } from '../../../protocol/RunInput.ts';
import type { NodeDescription } from '../../../engine/api/nodes/NodeDescription.ts';
import { tryNodes } from '../../../engine/api/nodes/readNodes.ts';
import { MAX_FILES } from '../../../engine/shell/fileNames.ts';
import { scenarioConfig } from '../../../course/scenarios/scenarios.ts';

type Stamp = RunInput['until'];
type RecordedCommand = RunInput['commands'][number];

/**
 * A file of a run, with its bytes as `text` or, if they are not UTF-8, in `base64`. With neither, it
 * has the text of the run's `file` of this name, or else of the example of this name.
 */
export interface SharedFile {
  readonly name: string;
  readonly text?: string;
  readonly base64?: string;
}

/** A shareable run: its whole input, the moment, and the expected result. */
export interface SharedRun extends EarlierMarks {
  readonly format: 1;
  /** Revision of the engine that ran it. */
  readonly engine: string;
  readonly scenario: string;
  /** The workers, if they are not the scenario's own. */
  readonly nodes?: readonly NodeDescription[];
  readonly seed: number;
  /** The version of Kubernetes that the cluster started with. Codes of 1.5 and earlier lack it. */
  readonly version?: string | undefined;
  readonly commands: readonly RecordedCommand[];
  readonly until: Stamp;
  /** State hash at `until`; '' if the history was left out. */
  readonly hash: string;
  /** The Pods at `until`, to say what differs in a replay. Codes of 1.1.0 and earlier lack it. */
  readonly pods?: PodOutline | undefined;
  /** Address of what was selected, or ''. */
  readonly selected: string;
  /** The selected hop: the root of its story and its number there. */
  readonly hop?: { readonly root: number; readonly n: number } | undefined;
  /** The `problemKey` of the problem that was open. */
  readonly problem?: string | undefined;
  /** The colors that workloads had on the sender's page, by `namespace/name`. */
  readonly hues?: Readonly<Record<string, number>>;
  /** The link comes from "Open this cluster", not from Share. */
  readonly isExperiment?: boolean;
  /** The file that the editor showed; both fields are empty if it was left out. */
  readonly file: { readonly name: string; readonly text: string };
  /** All shared files, in the order of their tabs. Codes of 1.0.0 and earlier have only `file`. */
  readonly files?: readonly SharedFile[];
}

/** Why a code could not be read. */
export type ShareProblem = 'damaged' | 'foreign' | 'format' | 'content' | 'size' | 'version';

/** A share code that cannot be opened; the message has the details. */
export class ShareError extends Error {
  readonly problem: ShareProblem;
  constructor(problem: ShareProblem, message: string) {
    super(message);
    this.problem = problem;
  }
}

const FORMAT = '1.';

/** Maximum decompressed size, since a small code could expand to gigabytes. */
const TEXT_MAX = 20_000_000;

const DOES = new Set([
  'cancel',
  'configureScheduler',
  'addWorker',
  'removeWorker',
  'resizeMachine',
  'proxyMode',
  'podNetwork',
  'tunnelPort',
  'clearRules',
  'describeImage',
  'traffic',
  'load',
  'stopLoad',
  'writeFile',
  'reloadUnits',
  'kubeadm',
  'break',
]);

/** Encodes bytes as URL-safe text. */
export function toBase64Url(bytes: Uint8Array): string {
  let text = '';
  for (const b of bytes) text += String.fromCodePoint(b);
  return btoa(text).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/** Returns the bytes of a text from `toBase64Url`. */
export function fromBase64Url(code: string): Uint8Array<ArrayBuffer> {
  const text = atob(code.replaceAll('-', '+').replaceAll('_', '/'));
  return Uint8Array.from(text, (c) => c.codePointAt(0)!);
}

function through(bytes: Uint8Array<ArrayBuffer>, by: CompressionStream | DecompressionStream) {
  return new Blob([bytes]).stream().pipeThrough(by);
}

async function readAll(stream: ReadableStream<Uint8Array>): Promise<Uint8Array<ArrayBuffer>> {
  const parts: Uint8Array[] = [];
  let size = 0;
  const reader = stream.getReader();
  for (let r = await reader.read(); !r.done; r = await reader.read()) {
    size += r.value.length;
    if (size > TEXT_MAX) throw new ShareError('size', `more than ${TEXT_MAX} bytes`);
    parts.push(r.value);
  }
  const all = new Uint8Array(size);
  let at = 0;
  for (const p of parts) {
    all.set(p, at);
    at += p.length;
  }
  return all;
}

function checkFileCount({ files }: Partial<SharedRun>): void {
  if (Array.isArray(files) && files.length > MAX_FILES)
    throw new ShareError('size', `more than ${MAX_FILES} files`);
}

/** Encodes a run as URL-safe text. Rejects with a `ShareError` if it would be too large to open. */
export async function encodeShare(run: SharedRun): Promise<string> {
  checkFileCount(run);
  return encodeText(JSON.stringify(run));
}

/** Compresses a text into a code for an address. */
export async function encodeText(text: string): Promise<string> {
  const bytes = new TextEncoder().encode(text);
  if (bytes.length > TEXT_MAX) throw new ShareError('size', `more than ${TEXT_MAX} bytes`);
  const small = await readAll(through(bytes, new CompressionStream('deflate-raw')));
  return FORMAT + toBase64Url(small);
}

/** Returns the text of a code; rejects with a `ShareError`. */
export async function decodeText(code: string): Promise<string> {
  try {
    const bytes = fromBase64Url(code.slice(FORMAT.length));
    const all = await readAll(through(bytes, new DecompressionStream('deflate-raw')));
    return new TextDecoder('utf-8', { fatal: true }).decode(all);
  } catch (error) {
    if (error instanceof ShareError) throw error;
    throw new ShareError('damaged', error instanceof Error ? error.message : String(error));
  }
}

const isCount = (x: unknown): x is number => Number.isSafeInteger(x) && (x as number) >= 0;

function isStamp(x: unknown): x is Stamp {
  const { at, seq, step } = (x ?? {}) as Partial<Stamp>;
  return isCount(at) && isCount(seq) && isCount(step);
}

function isCommand(x: unknown): x is RecordedCommand {
  const c = (x as Partial<RecordedCommand> | null)?.command as Readonly<Record<string, unknown>>;
  if (!isStamp(x) || typeof c !== 'object' || c === null) return false;
  const { reads = [] } = x as RecordedCommand;
  if (!Array.isArray(reads) || !reads.every(isSharedFile)) return false;
  if (c['do'] === 'request') return isRequest(c);
  if (c['do'] === 'open') return isRequest(c['request']);
  if (c['do'] === 'fault') return typeof c['fault'] === 'object' && c['fault'] !== null;
  return DOES.has(String(c['do']));
}

function isRequest(x: unknown): boolean {
  const { method, path } = (x ?? {}) as Readonly<Record<string, unknown>>;
  return typeof method === 'string' && typeof path === 'string';
}

function isSharedFile(file: unknown): boolean {
  const { name, text = '', base64 = '' } = (file ?? {}) as Readonly<Record<string, unknown>>;
  if (typeof name !== 'string' || typeof text !== 'string' || typeof base64 !== 'string')
    return false;
  return name !== '' && !/[^\w-]/.test(base64) && base64.length % 4 !== 1;
}

function problemOf(run: Partial<SharedRun>): string {
  if (!isStamp(run.until)) return 'until';
  if (!Array.isArray(run.commands) || !run.commands.every(isCommand)) return 'commands';
  if (!isCount(run.seed)) return 'seed';
  if (run.version !== undefined && typeof run.version !== 'string') return 'version';
  if (run.pods !== undefined && !isPodOutline(run.pods)) return 'pods';
  if (run.hop && !(isCount(run.hop.root) && isCount(run.hop.n))) return 'hop';
  if (typeof run.file?.name !== 'string' || typeof run.file.text !== 'string') return 'file';
  const { files = [] } = run;
  if (!Array.isArray(files) || !files.every(isSharedFile)) return 'files';
  if (tryNodes(scenarioConfig(run.scenario ?? '', 1), run.nodes) instanceof Error) return 'nodes';
  const texts = ['engine', 'scenario', 'hash', 'selected'] as const;
  return texts.find((k) => typeof run[k] !== 'string') ?? '';
}

/** Reads a code; rejects with a `ShareError`. Its content is treated only as data. */
export async function decodeShare(code: string): Promise<SharedRun> {
  const [format] = /^\d{1,9}\./.exec(code) ?? [];
  if (format === undefined) throw new ShareError('foreign', '');
  if (format !== FORMAT) throw new ShareError('format', format.slice(0, -1));
  let run: unknown;
  try {
    run = JSON.parse(await decodeText(code));
  } catch (error) {
    if (error instanceof ShareError) throw error;
    throw new ShareError('damaged', error instanceof Error ? error.message : String(error));
  }
  if (typeof run !== 'object' || run === null) throw new ShareError('content', 'no run');
  checkFileCount(run);
  const problem = problemOf(run as Partial<SharedRun>);
  if (problem !== '') throw new ShareError('content', problem);
  const { version } = run as SharedRun;
  if (version !== undefined && !isKnownVersion(version))
    throw new ShareError('version', version.slice(0, 20));
  return run as SharedRun;
}
