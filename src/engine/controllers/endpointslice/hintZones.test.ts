import { describe, expect, it } from 'vitest';
import type { Node } from '../../api/core/node/fields.ts';
import { hintZones } from './hintZones.ts';

function node(zone: string, cpu: string, ready = 'True', labels = {}): Node {
  return {
    metadata: { labels: { 'topology.kubernetes.io/zone': zone, ...labels } },
    status: { allocatable: { cpu }, conditions: [{ type: 'Ready', status: ready }] },
  };
}

/** The zones that eight endpoints serve, of which four are in `a` and four in `b`. */
function served(...nodes: readonly Node[]): string {
  const endpoints = Array.from({ length: 8 }, (_, i) => ({
    addresses: [`10.244.0.${i}`],
    zone: i < 4 ? 'a' : 'b',
    conditions: { ready: true },
  }));
  const { zones, why } = hintZones(endpoints, [], nodes);
  return why ?? [...zones.values()].sort().join('');
}

const EQUAL = [node('a', '4'), node('b', '4')];

describe('hints for zones', () => {
  it('[EP3] follow the CPU of all nodes of each zone', () => {
    expect(served(...EQUAL)).toBe('aaaabbbb');
    expect(served(...EQUAL, node('a', '8'))).toBe('aaaaaabb');
  });

  it.each([
    ['is not ready', node('a', '8', 'False')],
    ['is unreachable', node('a', '8', 'Unknown')],
    ['runs the control plane', node('a', '8', 'True', { 'node-role.kubernetes.io/master': '' })],
  ])('[EP3] leave out a node that %s', (_, other) => {
    expect(served(...EQUAL, other)).toBe('aaaabbbb');
  });

  it('[EP3] need two zones, and a zone on every node that counts', () => {
    expect(served(node('a', '4'), node('b', '4', 'False'))).toMatch(/^Insufficient Node/);
    expect(served(...EQUAL, node('', '4'))).toMatch(/^Insufficient Node/);
  });
});
