import { fromGzip } from '../../engine/shell/tools/files/gzip.ts';
import { readArchive } from '../../engine/shell/tools/files/tarFormat.ts';
import type { Env } from '../../kubectl/cli/Command.ts';
import type { Json } from '../../kubectl/print/read.ts';
import { textAt } from '../../kubectl/print/read.ts';
import { parseValues } from './values.ts';
import { readTree } from '../../engine/shell/fileSets.ts';

/** Why charts cannot come from a repository, and what to do instead. */
export const NO_NETWORK = `not modelled: chart repositories; this page reaches no network.
Run "helm create NAME", or drop the folder of a chart on this page and install ./FOLDER`;

/** A chart that was read from a directory or an archive. */
export interface Chart {
  /** The content of Chart.yaml. */
  readonly metadata: Json;
  readonly values: Json;
  /** All files, by their path within the chart. */
  readonly files: ReadonlyMap<string, string>;
}

function chartFiles(env: Env, path: string): readonly (readonly [string, string])[] {
  if (env.files?.find(path)?.kind === 'directory') {
    return Object.keys(readTree(env.files, path, (key) => !key.includes('/.'))).flatMap((key) => {
      const text = env.readFile?.(path + key);
      return text === undefined ? [] : [[key.slice(1), text] as const];
    });
  }
  const archive = env.readFile?.(path);
  if (archive === undefined)
    throw new Error(/^\w.*\/./.test(path) ? NO_NETWORK : `path "${path}" not found`);
  return readArchive(fromGzip(archive))
    .filter((member) => member.node.kind === 'file')
    .map((member) => [member.path.replace(/^[^/]*\//, ''), member.node.text]);
}

/** Reads and validates a chart. */
export function loadChart(env: Env, path: string): Chart {
  const files = new Map(chartFiles(env, path));
  if (!files.has('Chart.yaml')) throw new Error('Chart.yaml file is missing');
  const [metadata = {}, values = {}] = ['Chart.yaml', 'values.yaml'].map((name) =>
    parseValues(files.get(name) ?? '', name),
  );
  const missing = ['name', 'version'].find((field) => textAt(metadata, field) === '');
  if (missing) throw new Error(`validation: chart.metadata.${missing} is required`);
  return { metadata, values, files };
}

/** Returns `NAME-VERSION`. */
export function chartTitle({ metadata }: Pick<Chart, 'metadata'>): string {
  return `${textAt(metadata, 'name')}-${textAt(metadata, 'version')}`;
}
