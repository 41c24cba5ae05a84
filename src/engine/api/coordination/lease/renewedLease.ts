import type { Lease } from './fields.ts';
import { LEASE_FIELDS, LEASE_SPEC } from './fields.ts';
import { withFormField } from '../../fields/decode.ts';

/**
 * Returns a Lease with a new `renewTime`, or undefined when its holder or duration has to change
 * too. The copy stays decoded, which matters because renewals are most writes of an idle cluster.
 */
export function renewedLease(
  lease: Lease,
  holder: string,
  seconds: number,
  renewTime: string,
): Lease | undefined {
  const { spec } = lease;
  if (spec?.holderIdentity !== holder || spec.leaseDurationSeconds !== seconds) return undefined;
  const renewed = withFormField(LEASE_SPEC, spec, 'renewTime', renewTime);
  return withFormField(LEASE_FIELDS, lease, 'spec', renewed);
}
