import { ETCD_PATH } from '../../../engine/api/EtcdCall.ts';
import type { EtcdErrorReason, EtcdResponse, MemberChange } from '../../../engine/etcd/EtcdApi.ts';
import type { EtcdCluster } from '../../../engine/etcd/members/EtcdCluster.ts';
import type { NodeRun } from './NodeTool.ts';

/** The error of a call that got no answer in time. */
export const DEADLINE = 'context deadline exceeded';

/** The messages of etcd's errors. Models: etcd api/v3rpc/rpctypes */
export const ETCD_ERRORS: Readonly<Partial<Record<EtcdErrorReason, string>>> = {
  peerUrlExists: 'etcdserver: Peer URLs already exists',
  notEnoughStarted: 'etcdserver: re-configuration failed due to not enough started members',
  unhealthy: 'etcdserver: unhealthy cluster',
  memberNotFound: 'etcdserver: member not found',
  notLearner: 'etcdserver: can only promote a learner member',
  learnerNotReady: 'etcdserver: can only promote a learner member which is in sync with leader',
  tooManyLearners: 'etcdserver: too many learner members in cluster',
  learner: 'etcdserver: rpc not supported for learner',
  stopped: 'etcdserver: server stopped',
};

/** The members after a call, with the ID of the one that it has changed. */
export interface MembersAnswer {
  readonly cluster: EtcdCluster;
  readonly key: string;
}

/** Lists or changes the members through the etcd of a machine. It takes at most 5 s. */
export async function callEtcd(
  { transport }: Pick<NodeRun, 'transport'>,
  machine: string,
  request: MemberChange | { readonly type: 'memberList' },
): Promise<MembersAnswer | { readonly error: string }> {
  const method = request.type === 'memberList' ? 'GET' : 'POST';
  const { body } = await transport.request({ method, path: ETCD_PATH, body: { machine, request } });
  const response = body as EtcdResponse | undefined;
  if (response?.type === 'members') return response;
  return { error: (response?.type === 'error' && ETCD_ERRORS[response.reason]) || DEADLINE };
}
