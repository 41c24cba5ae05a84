import type { Dataplane } from '../../../../engine/api/Dataplane.ts';
import type { PathSetting, RequestPath } from '../../../../protocol/requestPath.ts';
import type { PacketFault, WholeRequest } from '../../../../protocol/wholeRequest.ts';
import { legState } from '../legs/legStates.ts';

/** The last request of each mode that one client sent to one Service. */
export interface Kept {
  readonly call: string;
  readonly requests: Readonly<Partial<Record<Dataplane, RequestPath>>>;
}

export const NOTHING_KEPT: Kept = { call: '', requests: {} };

/** Why a request says nothing about a mode: it skipped the Service, did not reach it, or met a broken Pod network or an earlier mode's rules. */
export type Unrated = 'skipped' | 'unreached' | 'network' | 'leftover';

const NODE_FAULTS: readonly PacketFault['cause'][] = ['forwarding', 'tunnel', 'bridge'];

/** Returns why a request gives its mode neither a time nor a failure; undefined if it gives one. */
export function whyUnrated(request: WholeRequest): Unrated | undefined {
  const state = legState(request, 'service');
  if (state === 'skipped' || state === 'unreached') return state;
  if (request.path?.setting.leftover || request.path?.first.isLeftover) return 'leftover';
  const fault = request.crossing?.fault ?? request.crossing?.responseFault;
  return fault && NODE_FAULTS.includes(fault.cause) ? 'network' : undefined;
}

function callOf({ client, service }: PathSetting): string {
  return [
    client.at,
    client.namespace,
    client.name,
    service.namespace,
    service.name,
    service.by,
    service.hasPort,
  ].join();
}

/** Returns what stays kept when the picture has a setting. */
export function keptFor(kept: Kept, setting: PathSetting | undefined): Kept {
  return setting && callOf(setting) === kept.call ? kept : NOTHING_KEPT;
}

/** Adds a request that has ended. One that met the rules of an earlier mode says nothing of this one. */
export function keeping(kept: Kept, request: WholeRequest): Kept {
  const { path, outcome } = request;
  if (!path) return outcome === 'pending' ? kept : NOTHING_KEPT;
  const { setting } = path;
  const old = keptFor(kept, setting);
  if (outcome === 'pending' || setting.leftover) return old;
  const requests = { ...old.requests, [setting.mode]: path };
  if (whyUnrated(request)) delete requests[setting.mode];
  return { call: callOf(setting), requests };
}
