import { fromBytes } from '../../../engine/go/bytes.ts';
import { NotModelled, ToolError } from '../../../engine/shell/ToolError.ts';
import { parseOptions } from '../../../engine/shell/tools/options.ts';
import type { EtcdView } from '../../../protocol/machine.ts';
import type { NodeRun, NodeTool } from './NodeTool.ts';
import { snapshotText } from '../../../engine/api/etcdFiles.ts';
import { sealOf, sealPrefix } from '../../../engine/api/seal.ts';
import { hashHex, hashString } from '../../../engine/sim/hash.ts';
import { DEADLINE } from './etcdCall.ts';
import type { Call } from './etcdEndpoints.ts';
import { endpointAt, givenEndpoints, print, readError, serving } from './etcdEndpoints.ts';
import { listMembers, MEMBER_OPTIONS, MEMBER_VERBS } from './etcdMembers.ts';
import { readSnapshot, RESTORE_OPTIONS, restoreSnapshot } from './etcdRestore.ts';

/** The version in etcd's manifest. */
export const ETCD_VERSION = '3.6.8';

const OPTIONS =
  'endpoints= cacert= cert= key= w|write-out= cluster prefix keys-only print-value-only limit=';
const END_OF_KEYS = '\uffff';
const VALUES_MAX = 1000;
const KEYS_MAX = 50_000;
const SNAPSHOT_KEYS_MAX = 5000;

/** Returns what etcd holds of an encrypted object: the real prefix, then noise. Is undefined for plain text. */
function ciphertext(json: string): string | undefined {
  const seal = json.startsWith('{') ? sealOf(JSON.parse(json)) : '';
  if (seal === '') return undefined;
  const hash = hashHex(hashString(json));
  const noise = Array.from({ length: json.length >> 4 }, (_, i) => hashHex(hashString(i + hash)));
  const bytes = noise
    .join('')
    .match(/../g)!
    .map((pair) => Number.parseInt(pair, 16));
  return sealPrefix(seal) + fromBytes(Uint8Array.from(bytes));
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
    node: serving(call, true),
    ...range,
  });
  if (Math.min(count, wanted) > most)
    throw new NotModelled(`more than ${most} results; the range has ${count}`);
  const hidden = entries.map(([, json]) => ciphertext(json));
  if (!keysOnly && hidden.includes(undefined))
    call.err('etcdctl: not modelled: protobuf; values are shown as JSON\n');
  if (hidden.some(Boolean))
    call.err(
      'etcdctl: not modelled: cryptography; the bytes after the key name are a placeholder for the encrypted data\n',
    );
  const lines = entries.map(
    ([name, json], i) => `${o.has('print-value-only') ? '' : `${name}\n`}${hidden[i] ?? json}\n`,
  );
  call.out(lines.join(''));
}

type Verbs = Readonly<Record<string, (call: Call) => void | Promise<void>>>;

const VERBS: Verbs = {
  get,
  version: ({ out }) => out(`etcdctl version: ${ETCD_VERSION}\nAPI version: 3.6\n`),
  ...MEMBER_VERBS,
  'endpoint status'(call) {
    const rows = call.endpoints.flatMap(({ url, process: p }) =>
      p ? [[url, p.key, p.isLeader, p.isLearner, p.term, p.commit]] : [],
    );
    print(call, 'ENDPOINT,ID,IS LEADER,IS LEARNER,RAFT TERM,RAFT INDEX', rows);
    const lost = call.endpoints.filter((e) => !e.process).map((e) => e.url);
    if (lost.length > 0)
      throw new ToolError(`Failed to get the status of endpoint ${lost.join(', ')} (${DEADLINE})`);
  },
  'endpoint health'(call) {
    const errors = call.endpoints.map(({ process }) => readError(process));
    const rows = call.endpoints.map(({ url }, i) => [url, errors[i] === undefined] as const);
    const lines = rows.map(
      ([url, isHealthy], i) => `${url} is ${isHealthy ? 'healthy' : `unhealthy: ${errors[i]}`}\n`,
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
      node: serving(call, false),
      ...range,
    });
    if (count > SNAPSHOT_KEYS_MAX)
      throw new NotModelled(`a snapshot of more than ${SNAPSHOT_KEYS_MAX} keys`);
    call.files.write(path, snapshotText({ revision, entries }));
    call.out(`Snapshot saved at ${path}\n`);
  },
};

/** etcd 3.6 has these commands only in `etcdutl`. */
const FILE_VERBS: Verbs = {
  version: ({ out }) => out(`etcdutl version: ${ETCD_VERSION}\nAPI version: 3.6\n`),
  'snapshot status'(call) {
    const { hash, revision, entries, bytes } = readSnapshot(call, call.o);
    print(call, 'HASH,REVISION,TOTAL KEYS,TOTAL SIZE', [
      [hash, revision, entries.length, `${Math.round(bytes / 1000)} kB`],
    ]);
  },
  'snapshot restore': (call) =>
    restoreSnapshot(
      call,
      call.o,
      call.view.processes.find((p) => p.machine === call.machine.name)?.members ?? 0,
    ),
};

function summary({ order }: NodeRun, node: string): Promise<EtcdView> {
  return order({ ask: 'etcd', node, key: '', end: END_OF_KEYS, limit: 1, keysOnly: true });
}

/** Refuses a command of the other program. */
function refuseOther(run: NodeRun, name: string, isFileTool: boolean): never {
  const other = isFileTool ? 'etcdctl' : 'etcdutl';
  const flag = run.args
    .map((word) => /^--([\w-]+)/.exec(word)?.[1])
    .find((word) => word && !isFileTool && RESTORE_OPTIONS.split(/=? /).includes(word));
  run.err(
    `hint: in etcd 3.6, the "${name}" command is part of ${other}. Run: ${other} ${name} …\n`,
  );
  throw new ToolError(flag ? `unknown flag: --${flag}` : `unknown command "${name}"`);
}

async function runVerb(run: NodeRun, verbs: Verbs): Promise<void> {
  const o = parseOptions(run.args, `${OPTIONS} ${MEMBER_OPTIONS} ${RESTORE_OPTIONS}`);
  const name = o.operands[0] === 'get' ? 'get' : o.operands.slice(0, 2).join(' ');
  const isFileTool = verbs === FILE_VERBS;
  if (!Object.hasOwn(verbs, name)) {
    if (Object.hasOwn(isFileTool ? VERBS : FILE_VERBS, name)) refuseOther(run, name, isFileTool);
    throw new NotModelled(`the command ${name} (there are ${Object.keys(verbs).join(', ')})`);
  }
  if (!/^(?:simple|table)$/.test(o.value('w') ?? 'simple'))
    throw new NotModelled(`-w ${o.value('w')}`);
  const view = await summary(run, run.machine.name);
  const isLocal = isFileTool || name === 'version';
  const call = { ...run, o, view, endpoints: isLocal ? [] : await givenEndpoints(run, o, view) };
  if (!o.has('cluster') || isLocal) return verbs[name]!(call);
  const urls = (await listMembers(call)).flatMap((m) => m.clientUrls);
  return verbs[name]!({ ...call, endpoints: urls.map((url) => endpointAt(run, view, url)) });
}

function etcdTool(verbs: Verbs): NodeTool {
  return async (run) => {
    try {
      await runVerb(run, verbs);
      return 0;
    } catch (error) {
      if (!(error instanceof ToolError) || error instanceof NotModelled) throw error;
      run.err(`Error: ${error.message}\n`);
      return error.code;
    }
  };
}

/** `etcdctl` reads keys, changes members and saves snapshots; `etcdutl` reads and restores those. */
export const ETCD_TOOLS = { etcdctl: etcdTool(VERBS), etcdutl: etcdTool(FILE_VERBS) };
