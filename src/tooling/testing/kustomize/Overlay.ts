import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { absolutePath, childPath } from '../../../engine/shell/paths.ts';
import { errorText, KubectlError } from '../../../engine/kubectl/errors.ts';
import { kustomize, manifestOf } from '../../../clients/kubectl/kustomize/kustomize.ts';
import type { BuildEnv } from '../../../clients/kubectl/kustomize/Root.ts';

/** Files by their paths. The folder `overlay` is built if there is one, otherwise the top. */
export interface Overlay {
  readonly name: string;
  readonly files: Readonly<Record<string, string>>;
}

/** What `kubectl kustomize` printed. A refusal has `error: ` in `err`. */
export interface Answer {
  readonly out: string;
  readonly err: string;
}

/** The folder of the written overlays and of the recorded answers, from the project's root. */
export const RECORDINGS = 'e2e/recordings/golden/kustomize';

/** The directory that holds an overlay's files, in answers. */
export const TOP = '/top';

/** Returns the folder to build, below the top. */
export function folderOf({ files }: Overlay): string {
  return Object.keys(files).some((path) => path.startsWith('overlay/')) ? 'overlay' : '.';
}

/** Reads `overlays.txt`. `== NAME` begins an overlay and `-- PATH` a file; all have those of the first. */
export function writtenOverlays(): Overlay[] {
  const sections = (text: string, mark: RegExp): [string, string][] =>
    text
      .split(mark)
      .slice(1)
      .map((part) => [part.slice(0, part.indexOf('\n')), part.slice(part.indexOf('\n') + 1)]);
  const [common, ...overlays] = sections(
    readFileSync(join(RECORDINGS, 'overlays.txt'), 'utf8'),
    /^== /m,
  ).map(([name, text]) => ({ name, files: Object.fromEntries(sections(text, /^-- /m)) }));
  return overlays.map(({ name, files }) => ({ name, files: { ...common?.files, ...files } }));
}

/** Builds a directory with this project's kustomize. */
export function answerFrom(
  disk: Pick<BuildEnv, 'readFile' | 'listFiles' | 'files'>,
  directory: string,
): Answer {
  let err = '';
  const write = (text: string): void => void (err += text);
  try {
    const objects = kustomize(directory, { ...disk, err: write, log: (t) => write(`${t}\n`) });
    return { out: manifestOf(objects), err };
  } catch (error) {
    if (!(error instanceof KubectlError)) throw error;
    return { out: '', err: err + errorText(error) };
  }
}

/** Builds an overlay with this project's kustomize. */
export function ownAnswer(overlay: Overlay): Answer {
  const files = new Map(Object.entries(overlay.files).map(([p, t]) => [absolutePath(TOP, p), t]));
  const listFiles = (path: string): string[] | undefined => {
    const inside = [...files.keys()].filter((file) => file.startsWith(childPath(path, '')));
    return inside.length > 0 ? inside : undefined;
  };
  const directory = absolutePath(TOP, folderOf(overlay));
  return answerFrom({ readFile: (path) => files.get(path), listFiles }, directory);
}

/** Parts of messages that are not compared. Most show Go's memory or whole objects. */
const DUMPS: readonly (readonly [RegExp, string])[] = [
  [/ &\{0x\w+ \S+\}/g, ''],
  [/(?<=error: )(?:map\[string\]interface \{\}.*?[})]|\S+\/\S+): (?=json: |yaml: )/s, ''],
  [/(?<=found multiple objects ).*(?=that could accept)/s, ''],
  [
    /(?<=ID conflict|got (?:Mapping|Sequence)Node|possible referrals: [^\n\\]*(?=\n|\\n|"))\W.*/s,
    '',
  ],
  [/(?<=merging (?:config|vars)) (?:&\{.*\}|\[.*\])(?=: )/s, ''],
  [/ ?internal\.config\.kubernetes\.io\/\w+:[^ \]]*/g, ''],
  [/(?<=unable to parse requirement: found '\w+').*/, ''],
  [/(?:panic: |error: .*kustomize crashes ).*/s, 'error: crash'],
  [/(?<=error: ).*(invalid map key).*/, '$1'],
  [/(?<=yaml: )line \d+: (?=found a tab)/, ''],
  [/(?<=never replaced: ).*/, ''],
  [/line \d+(?=: mapping key)|(?<=defined at )line \d+/g, 'line'],
];

/** Returns an answer without the parts that are not compared. */
export function comparable({ out, err }: Answer): Answer {
  return { out, err: DUMPS.reduce((text, [dump, to]) => text.replace(dump, to), err).trimEnd() };
}
