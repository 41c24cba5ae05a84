import { lossyText } from '../../../../engine/shell/text/decodeBytes.ts';
import { MANIFEST_MAX } from '../../../../clients/kubectl/manifest/manifestMax.ts';
import { isExperiment } from '../../../../course/lessons/experiment/isExperiment.ts';
import { STEP_NAMES } from '../../../base/link/address.ts';

/** The kinds of files that Kubarium writes. `course` also covers lessons, lectures and experiments. */
type OwnKind =
  | 'run'
  | 'link'
  | 'course'
  | 'progress'
  | 'snapshot'
  | 'data'
  | 'backup'
  | 'zip'
  | 'classTable'
  | 'whyTable'
  | 'picture';

/** A file's kind and content. A snapshot has no text, and a backup, a data file and one that is too large are not read. */
export interface Recognized {
  readonly kind: OwnKind | 'other' | 'tooLarge';
  readonly bytes: Uint8Array;
  /** It has U+FFFD in place of invalid bytes. */
  readonly text: string;
}

/** The limit for a saved run, a folder and a zip, bytes. They hold several files. */
export const BUNDLE_MAX = 50_000_000;

const SNAPSHOT_MAX = 200_000_000;

/** Enough for the name of a format in UTF-16. */
const HEAD_BYTES = 40;

const UNREAD = { bytes: new Uint8Array(), text: '' };

const LINK_NAMES: ReadonlySet<string> = new Set([
  ...STEP_NAMES,
  'lesson',
  'lecture',
  'experiment',
  'course',
]);

async function bytesOf(blob: Blob): Promise<Uint8Array> {
  return new Uint8Array(await blob.arrayBuffer());
}

/** Decompresses a file, but stops once there are more than `most` bytes. */
async function gunzip(file: Blob, most: number): Promise<Blob> {
  const reader = file.stream().pipeThrough(new DecompressionStream('gzip')).getReader();
  const parts: Uint8Array<ArrayBuffer>[] = [];
  for (let size = 0; size <= most;) {
    const { value } = await reader.read();
    if (!value) return new Blob(parts);
    parts.push(value);
    size += value.length;
  }
  await reader.cancel();
  return new Blob(parts);
}

/** Recognizes the formats that begin with their name. They are large, and often compressed. */
async function storedCluster(file: Blob, head: Uint8Array): Promise<Recognized | undefined> {
  const isGzip = head[0] === 0x1f && head[1] === 0x8b;
  const start = isGzip ? await gunzip(file, HEAD_BYTES).catch(() => file) : file;
  const format = lossyText(isGzip ? await bytesOf(start.slice(0, HEAD_BYTES)) : head);
  if (/^kubarium-backup-\d+(?![\d-])/.test(format)) return { kind: 'backup', ...UNREAD };
  if (/^kubarium-data-\d+ /.test(format)) return { kind: 'data', ...UNREAD };
  if (!/^kubarium-\d+\r?\n/.test(format)) return undefined;
  const whole = isGzip ? await gunzip(file, SNAPSHOT_MAX) : file;
  if (whole.size > SNAPSHOT_MAX) return { kind: 'tooLarge', ...UNREAD };
  return { kind: 'snapshot', bytes: await bytesOf(whole), text: '' };
}

function isCourseFile(text: string): boolean {
  const has = (key: string): boolean => text.startsWith(key) || text.includes(`\n${key}`);
  // With a misspelt key it is still opened there, where the mistake is named.
  const isMisspelt = has('id:') && has('title:') && /^ +(- )?(steps|check):/m.test(text);
  // Other YAML files have one or two of these keys, such as a quiz or a list of security controls.
  const keys = ['id:', 'question:', 'controls:', 'action:', 'picture:'];
  if (isExperiment(text) && keys.filter(has).length > 2) return true;
  return (
    isMisspelt || (['tasks:', 'lessons:', 'chapters:'].some(has) && ['id:', 'title:'].some(has))
  );
}

/** A link among other text counts only in a note or a mail: a README that has one is not a run. */
function isRun(name: string, text: string): boolean {
  if (/\.kubarium$/i.test(name)) return true;
  if (/\.(?:txt|eml|url|webloc)$/i.test(name) && /#run=\d+\./.test(text)) return true;
  const start = text.slice(0, 2000).trim();
  return /^(?:[^\s#]*#run=)?\d\.[\w-]{30}/.test(start) && !/^[\d.]+$|\S[ \t]+\S/.test(start);
}

function isLink(text: string): boolean {
  const [, name = ''] = /^(?:https?:\/\/|\?)?[^\s#]*#(\w+)=\S+$/.exec(text.trim()) ?? [];
  return LINK_NAMES.has(name) && /^\s*(?:https?:|[?#])/.test(text);
}

function kindOfText(name: string, text: string): Recognized['kind'] {
  if (isRun(name, text)) return 'run';
  if (isLink(text)) return 'link';
  if (/^(?:Name[,;]File[,;]done|이름[,;]파일[,;]완료)[,;]/.test(text)) return 'classTable';
  if (/^plugin(?:,| {2,})weight\b/.test(text)) return 'whyTable';
  if (/^kubarium-.*\.png$/.test(name)) return 'picture';
  if (/^kind:/m.test(text)) return 'other';
  if (text.includes('"kubarium-progress-')) return 'progress';
  return isCourseFile(text) ? 'course' : 'other';
}

/** Reads a file and tells whether it is one that Kubarium writes. Rejects if it cannot be read. */
export async function recognizeFile(file: File): Promise<Recognized> {
  // Each read is slow, and a folder has thousands of small files.
  const whole = file.size <= MANIFEST_MAX ? await bytesOf(file) : undefined;
  const head = whole?.subarray(0, HEAD_BYTES) ?? (await bytesOf(file.slice(0, HEAD_BYTES)));
  const stored = await storedCluster(file, head);
  if (stored) return stored;
  const isZip = /\.zip$/i.test(file.name);
  const isBundle = isZip || isRun(file.name, lossyText(head));
  if (file.size > (isBundle ? BUNDLE_MAX : MANIFEST_MAX)) return { kind: 'tooLarge', ...UNREAD };
  const bytes = whole ?? (await bytesOf(file));
  if (isZip) return { kind: 'zip', bytes, text: '' };
  const text = lossyText(bytes);
  return { kind: kindOfText(file.name, text), bytes, text };
}
