import type { ApiResponse } from '../api/Request.ts';
import type { EtcdRequest, EtcdResponse } from '../etcd/EtcdApi.ts';
import { isMemberChange } from '../etcd/members/changeMembers.ts';
import type { Actor, Part } from '../sim/Actor.ts';
import { SECOND } from '../sim/time.ts';

/** Models: etcdctl --command-timeout */
const TIMEOUT_US = 5 * SECOND;

const isTexts = (value: unknown): boolean =>
  Array.isArray(value) && value.every((item) => typeof item === 'string');

function isMemberCall(request: EtcdRequest | undefined): request is EtcdRequest {
  if (request?.type === 'memberList') return true;
  if (!request || !isMemberChange(request)) return false;
  return (
    (request.type !== 'memberAdd' && request.type !== 'memberUpdate') || isTexts(request.peerUrls)
  );
}

/**
 * Sends the terminal's calls about etcd's members. The body of a call is `{machine, request}`, and
 * that of its answer an `EtcdResponse`. Reduced: the call leaves from the terminal, not from its node.
 */
export class EtcdCalls implements Part {
  readonly state = {};
  readonly handlers = {
    response: ({ id, response }: { id: number; response: EtcdResponse }) =>
      this.#answer(id, { code: 200, body: response }),
  };
  readonly #actor: Actor;
  readonly #answer: (ticket: number, response: ApiResponse) => void;

  /** `answer` is called for the response and for the timeout; the first call counts. */
  constructor(actor: Actor, answer: (ticket: number, response: ApiResponse) => void) {
    this.#actor = actor;
    this.#answer = answer;
    actor.addPart('etcdClient', this);
  }

  /** Sends a call. Only a change begins a chain. */
  send(body: unknown, id: number): void {
    const actor = this.#actor;
    const { machine, request } = (body ?? {}) as { machine?: string; request?: EtcdRequest };
    const member = actor.sim.find(`${machine}/etcd`);
    if (request?.type === 'memberList') actor.sim.endCommand();
    if (member && isMemberCall(request))
      actor.send(member, 'etcd.request', { id, client: actor.id, request });
    actor.sim.endCommand();
    const response = { type: 'error', reason: 'timeout', revision: 0 } as const;
    actor.after(TIMEOUT_US, 'etcdClient.response', { id, response });
  }
}
