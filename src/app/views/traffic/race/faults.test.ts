import { expect, it } from 'vitest';
import { faultsOf } from './faults.ts';

const WEB = { name: 'web', ready: 3 };

it('gives every mode a time until a request fails', () => {
  expect(faultsOf(WEB, {})).toBeUndefined();
  expect(faultsOf(WEB, { ipvs: { ok: true } })).toBeUndefined();
});

it('after a failure, gives a time only to the modes that got a response', () => {
  expect(faultsOf(WEB, { userspace: { ok: true }, iptables: { ok: false } })).toEqual({
    service: 'web',
    byMode: { iptables: 'failed', ipvs: 'untried', nftables: 'untried' },
  });
});

it('fails every mode without a ready Pod, whatever it got before', () => {
  const faults = faultsOf({ ...WEB, ready: 0 }, { ipvs: { ok: true } });
  expect(Object.values(faults!.byMode)).toEqual(Array(4).fill('noPods'));
});
