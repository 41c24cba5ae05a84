import { toGzip } from '../../../../engine/shell/tools/files/gzip.ts';
import { writeArchive } from '../../../../engine/shell/tools/files/tarFormat.ts';
import { goYaml } from '../../../../engine/go/yaml/goYaml.ts';
import type { Env } from '../../../kubectl/cli/Command.ts';
import { cleanPath } from '../functions/addresses.ts';
import type { Chart } from './Chart.ts';
import { chartTitle } from './Chart.ts';
import { writtenMetadata } from './metadata.ts';

/** Chart.yaml is rewritten, and packed subcharts become folders. */
function packedFiles({
  metadata,
  files,
  subcharts,
}: Chart): readonly (readonly [string, string])[] {
  const all = [
    ['Chart.yaml', goYaml(writtenMetadata(metadata))] as const,
    ...[...files].filter(([path]) => path !== 'Chart.yaml' && !path.startsWith('charts/')),
    ...subcharts.flatMap(packedFiles).map(([path, text]) => [`charts/${path}`, text] as const),
  ];
  return all.map(([path, text]) => [`${metadata.name}/${path}`, text]);
}

/** Packs a chart into a folder, and returns the path of the archive. */
export function saveArchive(env: Env, chart: Chart, folder: string): string {
  const node = {
    kind: 'file',
    mode: 0o644,
    uid: 0,
    gid: 0,
    modifiedAt: env.transport.now(),
  } as const;
  const members = packedFiles(chart).map(([path, text]) => ({ path, node: { ...node, text } }));
  const path = cleanPath(`${folder}/${chartTitle(chart)}.tgz`);
  env.writeFile?.(path, toGzip(writeArchive(members)));
  return path;
}
