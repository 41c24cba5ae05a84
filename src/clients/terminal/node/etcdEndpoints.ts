import { keyPairError } from '../../../engine/api/certificates/keyPair.ts';
import { readCertificates } from '../../../engine/api/certificates/readPem.ts';
import { ToolError } from '../../../engine/shell/ToolError.ts';
import type { Options } from '../../../engine/shell/tools/options.ts';
import type { EtcdProcessView, EtcdView } from '../../../protocol/machine.ts';
import { DEADLINE, ETCD_ERRORS } from './etcdCall.ts';
import { onNodeDisk } from './NodeFiles.ts';
import type { NodeRun } from './NodeTool.ts';
import { dateError, isIssuedBy } from '../../../engine/api/certificates/goVerify.ts';
import { ETCD_CA } from '../../../engine/api/certificates/placeholders.ts';

/** An address as it was given, and the process that answers there. */
interface Endpoint {
  readonly url: string;
  readonly process: EtcdProcessView | undefined;
}

/** A command of etcdctl with its endpoints. */
export interface Call extends NodeRun {
  readonly o: Options;
  readonly view: EtcdView;
  readonly endpoints: readonly Endpoint[];
}

const FILES_HINT = 'You can find the etcd certificates and keys in /etc/kubernetes/pki/etcd';

/** Returns the endpoint of an address. Without a scheme it is reached by `scheme`. */
export function endpointAt(run: NodeRun, view: EtcdView, url: string, scheme = 'https'): Endpoint {
  const bare = url.replaceAll(/[[\]]|\/$/g, '');
  const full = bare.includes('://') ? bare : `${scheme}://${bare}`;
  const isLocal = /\/\/(?:127\.|localhost:)/.test(full);
  const process = view.processes.find(
    (p) => p.serves && p.clientUrls.includes(full) && (!isLocal || p.machine === run.machine.name),
  );
  return { url, process };
}

/** Returns why etcd and its client do not accept each other. Throws for files that cannot be used. */
async function trustError(run: NodeRun, paths: readonly string[]): Promise<string | undefined> {
  const [ca = '', cert = '', key = ''] = await onNodeDisk(run, (disk) =>
    paths.map((path) => {
      const file = run.files.find(path) ?? disk.find(path);
      if (file?.kind !== 'file') throw new ToolError(`open ${path}: no such file or directory`, 2);
      return file.text;
    }),
  );
  const error = keyPairError(cert, key);
  if (error) throw new ToolError(error, 2);
  if (!readCertificates(ca).some((c) => c.subject === ETCD_CA))
    return "the --cacert file is not the CA that signed etcd's certificate";
  const own = readCertificates(cert)[0]!;
  const expired = dateError(own, run.transport.now());
  if (expired) return `etcd rejected the --cert file: ${expired}`;
  return isIssuedBy(own, ETCD_CA) ? undefined : "the --cert file was not signed by etcd's CA";
}

/** Returns the endpoints of a command line. Throws when it cannot connect to any. */
export async function givenEndpoints(run: NodeRun, o: Options, view: EtcdView) {
  const setting = (name: string): string | undefined =>
    o.value(name) ?? run.env[`ETCDCTL_${name.toUpperCase()}`];
  const paths = ['cacert', 'cert', 'key'].flatMap((name) => setting(name) ?? []);
  const urls = (setting('endpoints') ?? '127.0.0.1:2379').split(',');
  const plain = urls.map((url) => endpointAt(run, view, url, 'http'));
  const isPlain = ({ url, process }: Endpoint) => process && !url.startsWith('https:');
  if (paths.length === 0 && plain.every(isPlain)) return plain;
  const error =
    paths.length < 3
      ? 'etcd requires the --cacert, --cert, and --key flags'
      : await trustError(run, paths);
  if (error === undefined) return urls.map((url) => endpointAt(run, view, url));
  run.err(`hint: ${error}. ${FILES_HINT}\n`);
  throw new ToolError(DEADLINE);
}

/** Returns why a process cannot serve a linearizable read, or undefined. */
export function readError(process: EtcdProcessView | undefined): string | undefined {
  if (process?.isLearner) return ETCD_ERRORS.learner;
  return process?.hasLeader ? undefined : DEADLINE;
}

/** Returns the machine of the first endpoint that can serve a request. */
export function serving({ endpoints, view, err }: Call, needsLeader: boolean): string {
  const found = endpoints.flatMap((e) => e.process ?? []);
  const process = found.find((p) => !p.isLearner && (p.hasLeader || !needsLeader));
  if (process) return process.machine;
  if (found.length > 0) throw new ToolError(readError(found[0])!);
  const urls = view.processes.flatMap((p) => (p.serves ? p.clientUrls : []));
  const shown = urls.filter((url) => /\/\/(?!127\.)\d/.test(url));
  if (shown.length > 0)
    err(`hint: check the --endpoints flag. etcd is listening on ${shown.join()}\n`);
  throw new ToolError(DEADLINE);
}

/** Prints rows in the format of `--write-out`. */
export function print(
  { o, out }: Call,
  head: string,
  values: readonly (readonly unknown[])[],
): void {
  const rows = values.map((row) => row.map(String));
  if (o.value('w') !== 'table') return out(rows.map((row) => `${row.join(', ')}\n`).join(''));
  const all = [head.split(','), ...rows];
  const widths = all[0]!.map((_, i) => Math.max(...all.map((row) => row[i]!.length)));
  const rule = `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+\n`;
  const [first, ...rest] = all.map(
    (row) => `| ${row.map((cell, i) => cell.padStart(widths[i]!)).join(' | ')} |\n`,
  );
  out(rule + first + rule + rest.join('') + rule);
}
