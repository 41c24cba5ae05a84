import { openCluster } from '../../library/openCluster.ts';
import { printableJson } from '../../../protocol/printable.ts';
import { addonsFlag } from '../addonsFlag.ts';
import { CLUSTER_FLAGS, CLUSTER_USAGE, clusterOptions, durationFlag } from '../clusterFlags.ts';
import { DOWNLOAD_FLAG, DOWNLOAD_USAGE, downloadFlag } from '../downloadFlag.ts';
import { parseFlags, UsageError } from '../Subcommand.ts';
import { checkManifests } from './checkManifests.ts';
import { readManifests } from './readManifests.ts';
import { reportText } from './reportText.ts';
import { withImageFlag } from './withImageFlag.ts';
import type { Cluster } from '../../library/api.ts';

/** The text of `--help`. */
export const USAGE = `Usage: kubarium run FILE... [-R] [--for 2m] [--strict] [--seed N] [--nodes N] [-o json]

Applies manifests to a simulated cluster and runs it at full speed. Exits with 0 only if every
object is accepted and every workload is available. FILE is a file, a folder, a URL or - (stdin).
Problems, such as a Service that selects no Pod, are printed with file and line.

  -R, --recursive      Also read the subfolders of a folder
  --strict             Also exit with 1 if there is a problem
  --addons NAMES       Install first, as minikube does: gateway,ingress,metrics-server
  --image DESCRIPTION  Say what an image does: 'shop/web:v2 start=20s' (repeatable)
  --for DURATION       Cluster time to run, up to 24h (default: 2m)
  -n, --namespace NAME Namespace for objects without one; it is created (default: default)
  -o, --output FORMAT  text or json (default: text)
${DOWNLOAD_USAGE}
${CLUSTER_USAGE}`;

async function describeImage(cluster: Cluster, flag: string): Promise<void> {
  const [, image, description] = /^(\S+)\s(.+)$/s.exec(flag.trim()) ?? [];
  if (!image || !description)
    throw new UsageError(
      "--image needs an image and its options in one argument, such as 'shop/web:v2 exit=1'",
    );
  await cluster.describeImage(image, description).catch((error: Error) => {
    throw new UsageError(`--image ${image}: ${error.message}`);
  });
}

/** Checks manifests and prints the report. */
export async function main(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseFlags({
    args: [...args],
    allowPositionals: true,
    options: {
      ...CLUSTER_FLAGS,
      ...DOWNLOAD_FLAG,
      for: { type: 'string', default: '2m' },
      recursive: { type: 'boolean', short: 'R', default: false },
      strict: { type: 'boolean', default: false },
      addons: { type: 'string', multiple: true, default: [] },
      image: { type: 'string', multiple: true, default: [] },
      namespace: { type: 'string', short: 'n', default: 'default' },
      output: { type: 'string', short: 'o', default: 'text' },
    },
  });
  const output = values.output.replace(/^=/, '');
  if (positionals.length === 0) throw new UsageError('Name at least one file');
  if (output !== 'text' && output !== 'json')
    throw new UsageError(`-o must be text or json, not "${output}"`);
  const ms = durationFlag('--for', values.for) / 1000;
  const options = clusterOptions(values);
  const download = downloadFlag(values['allow-download']);
  const { files, skipped } = await readManifests(positionals, values.recursive, download);
  const opened = openCluster(options);
  for (const value of values.image) await describeImage(opened.cluster, value);
  for (const name of addonsFlag(values.addons))
    await opened.cluster.kubectl(`minikube addons enable ${name}`);
  const { namespace, strict } = values;
  const report = await checkManifests(opened, files, { ms, namespace, strict, skipped });
  process.stdout.write(
    `${output === 'json' ? printableJson(report) : withImageFlag(reportText(report))}\n`,
  );
  return report.ok ? 0 : 1;
}
