import { describe, expect, it } from 'vitest';
import { LOAD_CONFIG } from '../../../../tooling/testing/proxyLoad.ts';
import { masqueradeMark, nodePortAddresses } from './ProxyConfig.ts';

describe('[PX3] what a configuration says', () => {
  it('marks for masquerading by one bit, also by the highest', () => {
    expect(masqueradeMark({ ...LOAD_CONFIG, masqueradeBit: 14 })).toBe(0x4000);
    expect(masqueradeMark({ ...LOAD_CONFIG, masqueradeBit: 31 })).toBe(0x8000_0000);
  });

  it('serves node ports once on each address that a range holds, in order', () => {
    const interfaces = [
      { name: 'eth0', addresses: ['192.168.10.11/24'] },
      { name: 'eth1', addresses: ['10.50.0.11/24', 'fd00::1/64'] },
    ];
    const ranges = ['192.168.0.0/16', '192.168.10.11/32', '10.50.0.0/16'];
    const config = { ...LOAD_CONFIG, interfaces, nodePortAddresses: ranges };
    expect(nodePortAddresses(config, 'IPv4').ips).toEqual(['10.50.0.11', '192.168.10.11']);
    expect(nodePortAddresses(config, 'IPv6').all).toBe(true);
  });
});
