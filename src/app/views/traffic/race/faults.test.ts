import { expect, it } from 'vitest';
import type { RequestPath } from '../../../../protocol/requestPath.ts';
import { faultsOf } from './faults.ts';

const WEB = { name: 'web', ready: 3 };

const request = (ok: boolean, ...policies: string[]) =>
  ({ ok, first: { policies }, dials: [] }) as unknown as RequestPath;

it('gives every mode a time until a request fails', () => {
  expect(faultsOf(WEB, {})).toBeUndefined();
  expect(faultsOf(WEB, { ipvs: request(true) })).toBeUndefined();
});

it('after a failure, gives a time only to the modes that got a response', () => {
  expect(faultsOf(WEB, { userspace: request(true), iptables: request(false) })).toEqual({
    service: 'web',
    policy: '',
    byMode: { iptables: 'failed', ipvs: 'untried', nftables: 'untried', ebpf: 'untried' },
  });
});

it('names the NetworkPolicy that has dropped a request, and does not blame the mode', () => {
  const faults = faultsOf(WEB, { iptables: request(false, 'deny') });
  expect(faults).toMatchObject({ policy: 'deny', byMode: { iptables: 'dropped' } });
});

it('fails every mode without a ready Pod, whatever it got before', () => {
  const faults = faultsOf({ ...WEB, ready: 0 }, { ipvs: request(true) });
  expect(Object.values(faults!.byMode)).toEqual(Array(5).fill('noPods'));
});
