import type { OwnContainer } from '../../startup/OwnContainer.ts';

/** Our own variable. A real kube-proxy ignores it. */
const VARIABLE = 'KUBARIUM_ASSUMED_SERVICES';

/** The largest full sync of nftables that was measured. */
const SERVICES_MAX = 10_000;

/** Returns the number of further Services that kube-proxy's sync times assume, and logs it. */
export function readAssumedServices(container: OwnContainer): number {
  const text = container.env[VARIABLE] || '0';
  const count = Number(text);
  if (!/^\d+$/.test(text) || count > SERVICES_MAX) {
    container.notModelled(`a ${VARIABLE} that is not a whole number from 0 to ${SERVICES_MAX}`);
    return 0;
  }
  if (count > 0)
    container.log(`${VARIABLE}: each sync takes as long as with ${count} more Services`);
  return count;
}
