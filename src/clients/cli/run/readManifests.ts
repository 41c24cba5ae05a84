import type { Dirent } from 'node:fs';
import { createReadStream, readdirSync, statSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { pathOnHost } from '../../download/addresses.ts';
import { DownloadError } from '../../download/DownloadError.ts';
import type { Downloads } from '../../download/Downloads.ts';
import { fromBytes } from '../../../engine/go/bytes.ts';
import { decodeManifest } from '../../../engine/kubectl/manifest/decodeManifest.ts';
import { readManifest } from '../../../engine/kubectl/manifest/readManifest.ts';
import { downloadFlag } from '../downloadFlag.ts';
import { UsageError } from '../Subcommand.ts';
import { userText } from '../userText.ts';
import type { NoManifest } from '../../kubectl/manifest/whyNoManifest.ts';
import { whyNoManifest } from '../../kubectl/manifest/whyNoManifest.ts';

/** The text of a manifest and its name in messages. */
export interface ManifestFile {
  readonly name: string;
  readonly text: string;
}

/** A file or folder that was not applied. */
export interface Skipped {
  readonly file: string;
  readonly reason: string;
}

/** What the arguments name. */
export interface Manifests {
  readonly files: readonly ManifestFile[];
  readonly skipped: readonly Skipped[];
}

/** Names in one line of `skippedLines`. */
const NAMES_MAX = 20;

/** Emacs' locks, and the attributes that macOS writes to other file systems and to archives. */
const SIDE_FILE = /^\.[#_]/;

const URL_START = /^https?:\/\//;

const WILDCARD = /[*?]/;

const NO_MANIFEST: Readonly<Record<NoManifest, string>> = {
  compose: 'a Compose file, which kubarium convert reads',
  chart: 'part of a Helm chart; run the output of helm template',
  kustomization: 'a kustomization; run the output of kubectl kustomize',
  other: 'no objects',
};

function reasonToSkip(entry: Dirent, path: string, recursive: boolean): string | undefined {
  if (SIDE_FILE.test(entry.name)) return 'a lock or attribute file';
  if (entry.isDirectory()) {
    if (entry.name.startsWith('.')) return 'a hidden folder';
    return recursive ? undefined : 'a subfolder, which -R reads';
  }
  // A manifest behind a broken link is not skipped: reading it fails.
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats?.isDirectory()) return 'a link to a folder';
  if (!/\.(ya?ml|json)$/.test(entry.name)) return 'not .yaml, .yml or .json';
  return stats && !stats.isFile() ? 'not a regular file' : undefined;
}

function entriesIn(folder: string, recursive: boolean): readonly (string | Skipped)[] {
  return readdirSync(folder, { withFileTypes: true })
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap((entry) => {
      const file = join(folder, entry.name);
      const reason = reasonToSkip(entry, file, recursive);
      if (reason) return { file, reason };
      return entry.isDirectory() ? entriesIn(file, recursive) : file;
    });
}

/** The shells of Windows leave wildcards to the program. */
function wildcardAdvice(path: string): string {
  if (!WILDCARD.test(path)) return '';
  const folder = dirname(`${path.split(WILDCARD)[0]}*`);
  const flag = WILDCARD.test(dirname(path)) ? ' -R' : '';
  const word = /\s/.test(folder) ? `"${folder}"` : folder;
  return `\nkubarium does not expand wildcards. To read the whole folder, run: kubarium run${flag} ${word}`;
}

function entriesAt(path: string, recursive: boolean): readonly (string | Skipped)[] {
  if (path === '-' || URL_START.test(path)) return [path];
  const stats = statSync(path, { throwIfNoEntry: false });
  if (!stats) throw new UsageError(`${path}: no such file or folder${wildcardAdvice(path)}`);
  if (!stats.isDirectory()) return [path];
  const entries = entriesIn(path, recursive);
  const skipped = entries.filter((entry) => typeof entry !== 'string');
  if (skipped.length < entries.length) return entries;
  throw new UsageError(
    [`${path} has no .yaml, .yml or .json file`, ...skippedLines(skipped)].join('\n'),
  );
}

async function* downloaded(url: string, download: Downloads['fetch']): AsyncIterable<Buffer> {
  const path = pathOnHost(url);
  if (path === undefined) throw new DownloadError({ reason: 'elsewhere' });
  yield Buffer.from(await download(path));
}

function open(entry: string, download: Downloads['fetch']): AsyncIterable<Buffer> {
  if (URL_START.test(entry)) return downloaded(entry, download);
  return entry === '-' ? process.stdin : createReadStream(entry);
}

/** Reads an entry, unless `why` finds that it is no manifest. */
async function readEntry(
  entry: string,
  download: Downloads['fetch'],
  why: (text: string) => NoManifest | undefined,
): Promise<ManifestFile | Skipped> {
  const name = entry === '-' ? 'STDIN' : entry;
  const text = await userText(name, open(entry, download), (bytes) => {
    const content = fromBytes(bytes);
    const decoded = decodeManifest(content);
    // The encoding of a skipped file does not matter.
    return 'text' in decoded || !why(content) ? decoded : { text: content };
  });
  const reason = why(text) ?? (readManifest(text).length > 0 ? undefined : 'other');
  return reason ? { file: name, reason: NO_MANIFEST[reason] } : { name, text };
}

/** Reads files, URLs, the manifests in folders, and standard input for `-`. */
export async function readManifests(
  paths: readonly string[],
  recursive = false,
  download = downloadFlag(false),
): Promise<Manifests> {
  const files: ManifestFile[] = [];
  const skipped: Skipped[] = [];
  for (const path of paths) {
    const entries = entriesAt(path, recursive);
    const inFolder = (file: string): string => relative(path, file).replaceAll(sep, '/');
    const names = entries.filter((entry) => typeof entry === 'string').map(inFolder);
    for (const entry of entries) {
      // A file that the user has named is applied, whatever it is.
      const read =
        typeof entry === 'string'
          ? await readEntry(entry, download, (text) =>
              entry === path ? undefined : whyNoManifest({ name: inFolder(entry), text }, names),
            )
          : entry;
      if ('reason' in read) skipped.push(read);
      else files.push(read);
    }
  }
  return { files, skipped };
}

/** Returns one line for each reason, with the names that were skipped for it. */
export function skippedLines(skipped: readonly Skipped[]): readonly string[] {
  return [...new Set(skipped.map((s) => s.reason))].map((reason) => {
    const names = skipped.filter((s) => s.reason === reason).map((s) => s.file);
    const more = names.length > NAMES_MAX ? ` and ${names.length - NAMES_MAX} more` : '';
    return `Skipped (${reason}): ${names.slice(0, NAMES_MAX).join(', ')}${more}`;
  });
}
