import { isLocalOnly } from '../ebpf/frontendsOf.ts';
import type { Frontend, StatedBackend } from '../ebpf/ServiceMaps.ts';
import { ANY_ADDRESS } from '../ebpf/ServiceMaps.ts';
import { hostPort } from '../model/ipFamily.ts';
import type { Explanation } from './Explanation.ts';
import { explained } from './Explanation.ts';

/** Explains what one of the two eBPF maps holds. */
export function explainMap(name: 'services' | 'backends'): Explanation {
  return explained(`map.${name}`);
}

function kindOf(frontend: Frontend): string {
  const { count, backends, affinitySeconds } = frontend;
  if (count === 0) return isLocalOnly(frontend) ? 'noLocal' : 'none';
  if (backends[0]!.state === 'terminating') return 'terminating';
  if (affinitySeconds > 0) return 'sticky';
  return isLocalOnly(frontend) ? 'local' : 'random';
}

function addressKindOf({ type, ip, scope }: Frontend): string {
  if (scope === 'internal') return 'internal';
  return type === 'NodePort' && ip === ANY_ADDRESS ? 'anyNode' : type;
}

/** Explains a slot of the service map. Slot 0 counts the slots that are chosen from. */
export function explainSlot(frontend: Frontend, slot: number): Explanation {
  const { name: service, count, backends, affinitySeconds: seconds } = frontend;
  const backend = backends[slot - 1];
  if (!backend) {
    const params = { service, n: count, seconds, address: addressKindOf(frontend) };
    return explained(`map.count.${kindOf(frontend)}`, params);
  }
  const params = { service, slot, to: hostPort(backend.ip, backend.port) };
  return explained(slot > count ? 'map.slot.uncounted' : 'map.slot', params);
}

/** Explains an entry of the backend map. */
export function explainBackend(id: number, { ip, port, state }: StatedBackend): Explanation {
  return explained(`map.backend.${state}`, { id, to: hostPort(ip, port) });
}
