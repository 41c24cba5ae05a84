import { urlsError } from '../../../engine/api/etcdUrls.ts';
import type { Member } from '../../../engine/etcd/members/EtcdCluster.ts';
import { sortedMembers } from '../../../engine/etcd/members/EtcdCluster.ts';
import { NotModelled, ToolError } from '../../../engine/shell/ToolError.ts';
import type { MembersAnswer } from './etcdCall.ts';
import { callEtcd } from './etcdCall.ts';
import type { Call } from './etcdEndpoints.ts';
import { print, serving } from './etcdEndpoints.ts';

/** The options of `etcdctl member`. */
export const MEMBER_OPTIONS = 'peer-urls= learner';

/** Models: cobrautl.ExitBadArgs */
const BAD_ARGUMENTS = 128;

async function send(call: Call, request: Parameters<typeof callEtcd>[2]): Promise<MembersAnswer> {
  const answer = await callEtcd(call, serving(call, false), request);
  if ('error' in answer) throw new ToolError(answer.error);
  return answer;
}

/** Returns the members by a linearizable read. */
export async function listMembers(call: Call): Promise<readonly Member[]> {
  return sortedMembers((await send(call, { type: 'memberList' })).cluster);
}

function peerUrlsOf({ o }: Call): readonly string[] {
  const given = o.value('peer-urls');
  if (!given) throw new ToolError('member peer urls not provided', BAD_ARGUMENTS);
  const urls = given.split(',').toSorted();
  if (urls.some((url) => url.startsWith('unix'))) throw new NotModelled('peers at Unix sockets');
  const error = urlsError(urls);
  if (error) throw new ToolError(error);
  return urls;
}

function keyOf({ o }: Call): string {
  const [, , id, extra] = o.operands;
  if (id === undefined || extra !== undefined)
    throw new ToolError('member ID is not provided', BAD_ARGUMENTS);
  if (/^0*[\da-f]{1,16}$/i.test(id)) return id.toLowerCase().padStart(16, '0').slice(-16);
  const why = /^[\da-f]+$/i.test(id) ? 'value out of range' : 'invalid syntax';
  throw new ToolError(
    `bad member ID arg (strconv.ParseUint: parsing "${id}": ${why}), expecting ID in Hex`,
    BAD_ARGUMENTS,
  );
}

async function add(call: Call): Promise<void> {
  const { o, out } = call;
  const [, , name, ...more] = o.operands;
  if (name === undefined) throw new ToolError('member name not provided', BAD_ARGUMENTS);
  if (more.length > 0) {
    const urls = [name, ...more].filter((word) => /^http/i.test(word));
    const advice = urls.map((url) => `, did you mean --peer-urls=${url}`).join('');
    throw new ToolError(`too many arguments${advice}`, BAD_ARGUMENTS);
  }
  const isLearner = o.has('learner');
  const request = { type: 'memberAdd', peerUrls: peerUrlsOf(call), isLearner } as const;
  const { cluster, key } = await send(call, request);
  out(`Member ${key} added${isLearner ? ' as learner' : ''} to cluster ${cluster.id}\n`);
  if (o.value('w') === 'table') return;
  const all = sortedMembers(cluster).flatMap((m) =>
    m.peerUrls.map((url) => `${m.key === key ? name : m.name}=${url}`),
  );
  out(`
ETCD_NAME="${name}"
ETCD_INITIAL_CLUSTER="${all.join()}"
ETCD_INITIAL_ADVERTISE_PEER_URLS="${o.value('peer-urls')}"
ETCD_INITIAL_CLUSTER_STATE="existing"
`);
}

function report({ out }: Call, done: string, { cluster, key }: MembersAnswer): void {
  out(`Member ${key} ${done} cluster ${cluster.id}\n`);
}

/** The commands `etcdctl member`. */
export const MEMBER_VERBS: Readonly<Record<string, (call: Call) => Promise<void>>> = {
  'member add': add,
  async 'member list'(call) {
    const rows = (await listMembers(call)).map((m) => [
      m.key,
      m.name === '' ? 'unstarted' : 'started',
      m.name,
      m.peerUrls.join(),
      m.clientUrls.join(),
      m.isLearner,
    ]);
    print(call, 'ID,STATUS,NAME,PEER ADDRS,CLIENT ADDRS,IS LEARNER', rows);
  },
  async 'member promote'(call) {
    report(call, 'promoted in', await send(call, { type: 'memberPromote', key: keyOf(call) }));
  },
  async 'member remove'(call) {
    report(call, 'removed from', await send(call, { type: 'memberRemove', key: keyOf(call) }));
  },
  async 'member update'(call) {
    const request = { type: 'memberUpdate', key: keyOf(call), peerUrls: peerUrlsOf(call) } as const;
    report(call, 'updated in', await send(call, request));
  },
};
