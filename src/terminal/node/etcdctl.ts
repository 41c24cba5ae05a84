import { NotModelled, ToolError } from '../../engine/shell/ToolError.ts';
import type { Options } from '../../engine/shell/tools/options.ts';
import { parseOptions } from '../../engine/shell/tools/options.ts';
import { hashHex, hashString } from '../../engine/sim/hash.ts';
import type { EtcdView } from '../../protocol/machine.ts';
import type { NodeRun, NodeTool } from './NodeTool.ts';
import { snapshotText } from '../../engine/api/etcdFiles.ts';
import { readSnapshot, RESTORE_OPTIONS, restoreSnapshot } from './etcdRestore.ts';

type Member = EtcdView['members'][number];

/** A command with the members that its endpoints name. */
interface Call extends NodeRun {
  readonly o: Options;
  readonly view: EtcdView;
  readonly endpoints: readonly { readonly url: string; readonly member: Member | undefined }[];
}

/** The version in etcd's manifest. */
export const ETCD_VERSION = '3.6.8';

const OPTIONS =
  'endpoints= cacert= cert= key= w|write-out= cluster prefix keys-only print-value-only limit=';
const END_OF_KEYS = '\uffff';
const VALUES_MAX = 1000;
const KEYS_MAX = 50_000;
const SNAPSHOT_KEYS_MAX = 5000;
const DEADLINE = 'context deadline exceeded';

const idOf = (m: Member): string => hashHex(hashString(m.name));
const urlOf = (m: Member): string => `https://${m.ip}:2379`;

function print({ o, out }: Call, head: string, values: readonly (readonly unknown[])[]): void {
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

/** Returns the first member that can serve a request. */
function serving({ endpoints, view, err }: Call, needs: 'up' | 'hasLeader'): Member {
  const member = endpoints.find((e) => e.member?.[needs])?.member;
  if (member) return member;
  if (endpoints.every((e) => !e.member))
    err(`hint: etcd listens at ${view.members.map(urlOf).join(',')}\n`);
  throw new ToolError(DEADLINE);
}

async function get(call: Call): Promise<void> {
  const { o } = call;
  const [, key, given] = o.operands;
  if (key === undefined)
    throw new ToolError(
      'get command needs one argument as key and an optional argument as range_end',
    );
  const keysOnly = o.has('keys-only');
  const [wanted, most] = [o.number('limit', 0) || Infinity, keysOnly ? KEYS_MAX : VALUES_MAX];
  const range = {
    key,
    end: o.has('prefix') ? key + END_OF_KEYS : given,
    limit: Math.min(wanted, most),
    keysOnly,
  };
  const { entries, count } = await call.order({
    ask: 'etcd',
    node: serving(call, 'hasLeader').name,
    ...range,
  });
  if (Math.min(count, wanted) > most)
    throw new NotModelled(`more than ${most} results; the range has ${count}`);
  if (!keysOnly && count > 0)
    call.err('etcdctl: not modelled: protobuf; values are shown as JSON\n');
  call.out(
    entries
      .map(([name, json]) => (o.has('print-value-only') ? `${json}\n` : `${name}\n${json}\n`))
      .join(''),
  );
}

const VERBS: Readonly<Record<string, (call: Call) => void | Promise<void>>> = {
  get,
  version: ({ out }) => out(`etcdctl version: ${ETCD_VERSION}\nAPI version: 3.6\n`),
  'member list'(call) {
    serving(call, 'hasLeader');
    const rows = call.view.members.map((m) => [
      idOf(m),
      'started',
      m.name,
      `https://${m.ip}:2380`,
      urlOf(m),
      false,
    ]);
    print(call, 'ID,STATUS,NAME,PEER ADDRS,CLIENT ADDRS,IS LEARNER', rows);
  },
  'endpoint status'(call) {
    const rows = call.endpoints.flatMap(({ url, member: m }) =>
      m?.up ? [[url, idOf(m), m.isLeader, m.term, m.commit]] : [],
    );
    print(call, 'ENDPOINT,ID,IS LEADER,RAFT TERM,RAFT INDEX', rows);
    const lost = call.endpoints.filter((e) => !e.member?.up).map((e) => e.url);
    if (lost.length > 0)
      throw new ToolError(`Failed to get the status of endpoint ${lost.join(', ')} (${DEADLINE})`);
  },
  'endpoint health'(call) {
    const rows = call.endpoints.map(
      ({ url, member }) => [url, member?.hasLeader === true] as const,
    );
    const lines = rows.map(
      ([url, isHealthy]) => `${url} is ${isHealthy ? 'healthy' : `unhealthy: ${DEADLINE}`}\n`,
    );
    if (call.o.value('w') === 'table') print(call, 'ENDPOINT,HEALTH', rows);
    else call.out(lines.join(''));
    if (rows.some(([, isHealthy]) => !isHealthy)) throw new ToolError('unhealthy cluster');
  },
  async 'snapshot save'(call) {
    const path = call.o.operands[2];
    if (path === undefined) throw new ToolError('snapshot save expects one argument <filename>');
    const range = { key: '', end: END_OF_KEYS, limit: SNAPSHOT_KEYS_MAX, keysOnly: false };
    const { revision, count, entries } = await call.order({
      ask: 'etcd',
      node: serving(call, 'up').name,
      ...range,
    });
    if (count > SNAPSHOT_KEYS_MAX)
      throw new NotModelled(`a snapshot of more than ${SNAPSHOT_KEYS_MAX} keys`);
    call.files.write(path, snapshotText({ revision, entries }));
    call.out(`Snapshot saved at ${path}\n`);
  },
  'snapshot status'(call) {
    const { hash, revision, entries, bytes } = readSnapshot(call, call.o);
    print(call, 'HASH,REVISION,TOTAL KEYS,TOTAL SIZE', [
      [hash, revision, entries.length, `${Math.round(bytes / 1000)} kB`],
    ]);
  },
  'snapshot restore': (call) => restoreSnapshot(call, call.o, call.view.members.length),
};

function summary({ order }: NodeRun, node: string): Promise<EtcdView> {
  return order({ ask: 'etcd', node, key: '', end: END_OF_KEYS, limit: 1, keysOnly: true });
}

/** `etcdctl` and `etcdutl`, for reading and snapshots. Certificates are required, and their files are not read. */
export const etcdctl: NodeTool = async (run) => {
  const { args, env, machine } = run;
  const o = parseOptions(args, `${OPTIONS} ${RESTORE_OPTIONS}`);
  const setting = (name: string): string | undefined =>
    o.value(name) ?? env[`ETCDCTL_${name.toUpperCase()}`];
  const name = o.operands[0] === 'get' ? 'get' : o.operands.slice(0, 2).join(' ');
  if (!Object.hasOwn(VERBS, name))
    throw new NotModelled(`etcdctl ${name} (there are ${Object.keys(VERBS).join(', ')})`);
  if (!/^(?:simple|table)$/.test(o.value('w') ?? 'simple'))
    throw new NotModelled(`-w ${o.value('w')}`);
  if (
    !/^(?:snapshot (?:status|restore)|version)$/.test(name) &&
    !['cacert', 'cert', 'key'].every(setting)
  ) {
    run.err(
      'hint: etcd requires --cacert, --cert and --key; the files are in /etc/kubernetes/pki/etcd\n',
    );
    throw new ToolError(DEADLINE);
  }
  const view = await summary(run, machine.name);
  const urls = o.has('cluster')
    ? view.members.map(urlOf)
    : (setting('endpoints') ?? '127.0.0.1:2379').split(',');
  const endpoints = urls.map((url) => {
    const host = url
      .replace(/^https:\/\/|:2379$|[[\]]/g, '')
      .replace(/^(?:127\.0\.0\.1|localhost)$/, machine.name);
    return { url, member: view.members.find((m) => m.name === host || m.ip === host) };
  });
  return VERBS[name]!({ ...run, o, view, endpoints });
};
