import { base64Decode, base64Encode } from '../../../engine/go/base64.ts';
import { toGzip } from '../../../engine/shell/tools/files/gzip.ts';
import { parseRfc3339 } from '../../../engine/sim/rfc3339.ts';
import type { Invocation } from '../../kubectl/cli/Command.ts';
import { goJson } from '../../../engine/go/json/goJson.ts';
import type { Dict } from '../../../engine/go/template/templateValues.ts';
import { textAt } from '../../kubectl/print/read.ts';
import { kindNamed } from '../../kubectl/resources/resourceTypes.ts';
import { listObjects } from '../../kubectl/resources/targets.ts';
import type { Chart } from './chart/Chart.ts';
import { computedValues } from './chart/coalesce.ts';
import { formatLayout } from './functions/timeLayout.ts';
import type { Manifest } from './render/manifests.ts';

/** When a hook ran, and whether it `Succeeded` or `Failed`. */
export type HookRun = Readonly<Record<'started_at' | 'completed_at' | 'phase', string>>;

/** One revision of a release, as Helm stores it in a Secret. */
export interface Release {
  readonly name: string;
  readonly namespace: string;
  readonly version: number;
  readonly chart: Pick<Chart, 'metadata' | 'values'>;
  /** The values that the user gave. Once they are stored, their int64 are float64, as in Helm. */
  readonly config?: Dict;
  readonly manifest: string;
  readonly hooks?: readonly (Manifest & { readonly last_run?: HookRun })[];
  readonly info: {
    readonly status: string;
    readonly description: string;
    readonly last_deployed: string;
    readonly notes?: string;
  };
}

/** A longer record is compressed, so that it fits into a Secret. */
const COMPRESSED_FROM = 100_000;

const secretOf = (r: Release) => ({
  namespace: r.namespace,
  name: `sh.helm.release.v1.${r.name}.v${r.version}`,
});

function decode(secret: unknown): Promise<Release> {
  const gzip = base64Decode(base64Decode(textAt(secret, 'data.release')));
  const stream = new Blob([Uint8Array.from(gzip, (byte) => byte.charCodeAt(0))]).stream();
  return new Response(
    stream.pipeThrough(new DecompressionStream('gzip')),
  ).json() as Promise<Release>;
}

/** Returns the revisions of one release or of all, oldest first. */
export async function readReleases(c: Invocation, name?: string): Promise<readonly Release[]> {
  const labelSelector = `owner=helm${name === undefined ? '' : `,name=${name}`}`;
  const namespace = c.flags.bool('all-namespaces') ? '' : c.namespace;
  const secrets = await listObjects(c, kindNamed('secrets'), namespace, { labelSelector });
  return (await Promise.all(secrets.map(decode))).sort((a, b) => a.version - b.version);
}

/** Returns the revisions of a release. Throws when there is none. */
export async function historyOf(c: Invocation, name: string): Promise<readonly Release[]> {
  const all = await readReleases(c, name);
  if (all.length === 0) throw new Error('release: not found');
  return all;
}

/** Stores a revision with a status, and returns it. */
export async function saveRelease(
  c: Invocation,
  old: Release,
  status: string,
  description = old.info.description,
): Promise<Release> {
  const r = { ...old, info: { ...old.info, status, description } };
  const labels = { name: r.name, owner: 'helm', status, version: String(r.version) };
  const json = goJson(r);
  const gzip = toGzip(json, json.length > COMPRESSED_FROM ? 6 : 0);
  // Helm encodes the release, and a Secret's `data` encodes it again.
  const data = { release: base64Encode(base64Encode(gzip)) };
  const body = {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { ...secretOf(r), labels },
    type: 'helm.sh/release.v1',
    data,
  };
  await c.client.patch(
    kindNamed('secrets'),
    secretOf(r),
    { type: 'apply-patch', body },
    { fieldManager: 'helm', force: 'true' },
  );
  return r;
}

/** Deletes the record of a revision. */
export async function deleteRelease(c: Invocation, r: Release): Promise<void> {
  await c.client.delete(kindNamed('secrets'), secretOf(r), {}, {});
}

/** Formats a time of a revision by a layout of Go. */
export function recordedTime(time: string, layout = 'Mon Jan _2 15:04:05 2006'): string {
  return formatLayout(layout, parseRfc3339(time) ?? 0);
}

/** Returns the values of a revision with the defaults of its chart. */
export function allValues({ chart, config = {} }: Release): Dict {
  return computedValues({ ...chart, subcharts: [] }, config, { log: () => {} });
}
