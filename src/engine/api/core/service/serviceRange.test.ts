import { expect, test } from 'vitest';
import { allocateService } from './allocate.ts';
import type { Service } from './fields.ts';
import { serviceRange } from './serviceRange.ts';
import { ipv4Text } from '../../../go/ip.ts';

const bands = (cidr: string): readonly string[] => {
  const { first, dynamic, last } = serviceRange(cidr);
  return [first, dynamic, last].map(ipv4Text);
};

test('[AS32] a sixteenth of the range, 16 to 256 addresses, is left for fixed ones', () => {
  expect(bands('10.96.0.0/12')).toEqual(['10.96.0.1', '10.96.1.1', '10.111.255.254']);
  expect(bands('10.96.0.0/24')).toEqual(['10.96.0.1', '10.96.0.17', '10.96.0.254']);
  expect(bands('10.96.0.0/28')).toEqual(['10.96.0.1', '10.96.0.1', '10.96.0.14']);
  expect(bands('192.168.0.0/20')).toEqual(['192.168.0.1', '192.168.1.1', '192.168.15.254']);
});

function given(clusterIP: string | undefined, serviceCIDR?: string): string {
  const spec = {
    ports: [{ port: 80 }],
    ...(clusterIP ? { clusterIP, clusterIPs: [clusterIP] } : {}),
  };
  const pool = {
    objects: () => [],
    random: (below: number) => below - 1,
    dryRun: false,
    serviceCIDR,
  };
  const made = allocateService({ metadata: { name: 'a' }, spec } as Service, undefined, pool);
  return 'object' in made ? (made.object.spec?.clusterIP ?? '') : JSON.stringify(made);
}

test("[AS32] addresses come from kubeadm's 10.96.0.0/12, or from the server's own range", () => {
  expect(given(undefined)).toBe('10.111.255.254');
  expect(given('10.100.0.10')).toBe('10.100.0.10');
  expect(given('10.112.0.1')).toContain('does not match the current range');
  expect(given('10.100.0.10', '10.96.0.0/16')).toContain('does not match the current range');
  expect(given('10.96.0.1')).toContain('already allocated');
});
