import type { Dict } from '../../../../engine/go/template/templateValues.ts';
import type { Env } from '../../../kubectl/cli/Command.ts';
import { decodeFile } from '../../../../engine/kubectl/manifest/decodeFile.ts';
import { prefixing } from '../messages.ts';
import { parseValues } from '../values.ts';
import type { ChartFiles } from './chartFiles.ts';
import { archiveFiles, chartFiles, fullPath } from './chartFiles.ts';
import type { Metadata } from './metadata.ts';
import { checkedMetadata, readMetadata } from './metadata.ts';

/** A chart that was read from a directory or an archive. */
export interface Chart {
  readonly metadata: Metadata;
  readonly values: Dict;
  /** All files, those of subcharts too. */
  readonly files: ChartFiles;
  readonly subcharts: readonly Chart[];
}

const LEVELS_MAX = 10;

/** Returns the text of a file that Helm parses; undefined when the chart lacks it. */
export function chartFileText(files: ChartFiles, path: string): string | undefined {
  const content = files.get(path);
  return content === undefined ? undefined : decodeFile(path, content);
}

/** Reads Chart.yaml, and `requirements.yaml`, where charts of apiVersion v1 list their dependencies. */
function metadataOf(files: ChartFiles): Metadata {
  if (!files.has('Chart.yaml')) throw new Error('Chart.yaml file is missing');
  const [own, old] = ['Chart.yaml', 'requirements.yaml'].map((name) =>
    prefixing(`cannot load ${name}: `, () => readMetadata(chartFileText(files, name) ?? '')),
  ) as [Metadata, Metadata];
  if (own.apiVersion === 'v3') throw new Error('not modelled: charts of apiVersion v3');
  if (!/^(?:v1|v2|)$/.test(own.apiVersion ?? '')) throw new Error('unsupported chart version');
  return old.dependencies ? { ...own, dependencies: old.dependencies } : own;
}

function subchartsOf(files: ChartFiles, parent: string, level: number): readonly Chart[] {
  const paths = [...files.keys()].filter(
    (path) => /^charts\/[^._]/.test(path) && !path.endsWith('.prov'),
  );
  return [...new Set(paths.map((path) => path.split('/')[1]!))].map((name) =>
    prefixing(`error unpacking subchart ${name} in ${parent}: `, () => {
      const [folder, archive] = [`charts/${name}/`, files.get(`charts/${name}`)];
      if (name.endsWith('.tgz') && archive !== undefined)
        return chartOf(archiveFiles(archive), level + 1);
      const own = paths.filter((path) => path.startsWith(folder));
      return chartOf(
        new Map(own.map((path) => [path.slice(folder.length), files.get(path)!])),
        level + 1,
      );
    }),
  );
}

/** Parses and validates the files of a chart. Models: helm pkg/chart/v2/loader */
export function chartOf(files: ChartFiles, level = 0): Chart {
  if (level > LEVELS_MAX)
    throw new Error(`not modelled: more than ${LEVELS_MAX} levels of subcharts`);
  const given = metadataOf(files);
  const values = prefixing('cannot load values.yaml: ', () =>
    parseValues(files.get('values.yaml') ?? '', 'values.yaml'),
  );
  const metadata = checkedMetadata(given);
  return { metadata, values, files, subcharts: subchartsOf(files, metadata.name, level) };
}

/** Reads a chart from a directory or an archive. */
export function loadChart(env: Env, path: string): Chart {
  const files = chartFiles(env, path);
  if (env.listFiles?.(path)?.includes('Chart.yaml') === false) {
    const file = fullPath(env, `${path}/Chart.yaml`);
    throw new Error(`unable to detect chart at ${file}: open ${file}: no such file or directory`);
  }
  return chartOf(files);
}

/** Returns `NAME-VERSION`. */
export function chartTitle({ metadata }: Pick<Chart, 'metadata'>): string {
  return `${metadata.name}-${metadata.version}`;
}

/** Returns the files in `crds` of a chart and its subcharts. The paths begin with the chart's name. */
export function crdsOf({
  metadata,
  files,
  subcharts,
}: Chart): readonly (readonly [path: string, text: string])[] {
  const own = [...files.keys()].filter((path) => /^crds\/.*\.(?:ya?ml|json)$/i.test(path));
  return [
    ...own.map((path) => [`${metadata.name}/${path}`, chartFileText(files, path)!] as const),
    ...subcharts
      .flatMap(crdsOf)
      .map(([path, text]) => [`${metadata.name}/charts/${path}`, text] as const),
  ];
}
