import type { ProxyMode } from '../../../../engine/api/ProxyMode.ts';
import type { PathSetting, RequestPath } from '../../../../protocol/requestPath.ts';

/** The last request of each mode that one client sent to one Service. */
export interface Kept {
  readonly call: string;
  readonly requests: Readonly<Partial<Record<ProxyMode, RequestPath>>>;
}

export const NOTHING_KEPT: Kept = { call: '', requests: {} };

function callOf({ client, service }: PathSetting): string {
  return [
    client.at,
    client.namespace,
    client.name,
    service.namespace,
    service.name,
    service.by,
  ].join();
}

/** Returns what stays kept when the picture has a setting. */
export function keptFor(kept: Kept, setting: PathSetting | undefined): Kept {
  return setting && callOf(setting) === kept.call ? kept : NOTHING_KEPT;
}

/** Adds a request that has ended. One that met the rules of an earlier mode says nothing of this one. */
export function keeping(kept: Kept, request: RequestPath): Kept {
  const { setting, outcome } = request;
  const old = keptFor(kept, setting);
  if (outcome === 'pending' || setting.leftover) return old;
  return { call: callOf(setting), requests: { ...old.requests, [setting.mode]: request } };
}
