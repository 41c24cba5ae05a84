import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { USUAL_IPVS_TIMEOUTS } from '../../../engine/network/kernel/IpvsTimeouts.ts';
import type { NodeRules } from '../../../engine/network/kernel/NodeRules.ts';
import { EMPTY_KERNEL } from '../../../engine/network/rules/iptables/IptablesKernel.ts';
import { COPIES } from '../../../tooling/testing/golden/expectedList.ts';
import { readGolden } from '../../../tooling/testing/golden/goldenFiles.ts';
import { parseSave } from '../../../tooling/testing/golden/parseIptables.ts';
import { blocksOf } from '../../../tooling/testing/golden/podnetworkText.ts';
import { parseIpvs } from '../../../tooling/testing/packets/parseIpvs.ts';
import { iptables } from './kernel/iptables.ts';
import { ipvsadm } from './kernel/ipvsadm.ts';
import type { KernelReader } from './kernel/KernelReader.ts';

function recorded(name: string, command: string): string {
  const blocks = blocksOf(readGolden(join(COPIES, 'podnetwork'), name) as string[]);
  return blocks.findLast((block) => block.command === command)!.output.trimEnd();
}

function print(reader: KernelReader, line: string, rules: NodeRules | null): string {
  const tables = {
    now: 0,
    rules,
    omitted: 0,
    connections: [],
    virtualConnections: [],
    ipvsTimeouts: USUAL_IPVS_TIMEOUTS,
    totals: {},
    matched: {},
    recent: {},
  };
  return reader(line.split(' '), tables, () => undefined)
    .join('\n')
    .trimEnd();
}

describe('[NW74] iptables -L', () => {
  // The parser puts a protocol's match where `-p` stands, and the kernel where `-m` does.
  const [nat = '', filter = ''] = recorded('host-gw/worker-1', 'iptables-save')
    .replace(/-p tcp (.*)-m tcp/g, '$1-p tcp -m tcp')
    .match(/^\*[^]*?COMMIT\n/gm)!;
  const rules: NodeRules = { mode: 'iptables', tables: parseSave({ nat, filter }) };

  it.each([
    ['http-service-other-node', '-t nat -nvL'],
    ['worker-1', '-nvL FORWARD'],
  ])('prints the recording %s without the columns of -v', (name, line) => {
    const verbose =
      /^ +(pkts bytes|\d+ +\d+) | \d+ packets, \d+ bytes| in {5}out {4}| \* {6}\* {6}/gm;
    expect(print(iptables, line.replace('v', ''), rules)).toBe(
      recorded(`host-gw/${name}`, `iptables ${line}`).replace(verbose, ''),
    );
  });

  it('numbers lines, and prints names without -n', () => {
    const [, head, first] = print(iptables, '-t nat -L KUBE-SERVICES --line-numbers', rules).split(
      '\n',
    );
    expect(head).toMatch(/^num {2}target/);
    expect(first).toMatch(/^1 {4}KUBE-SVC-\w+ {2}tcp {2}-- {2}anywhere .* tcp dpt:http$/);
  });

  it('lists the built-in chains of a kernel without rules', () => {
    expect(print(iptables, '-L', null).match(/(?<=Chain )\w+/g)).toEqual([
      'INPUT',
      'FORWARD',
      'OUTPUT',
    ]);
  });

  it.each([
    ['-F', 'not modelled: option -F'],
    ['-t raw -L', 'not modelled: the table raw'],
    ['-L constructor', 'No chain/target/match by that name.'],
  ])('refuses %s', (line, error) => expect(() => print(iptables, line, rules)).toThrow(error));
});

it('[PX21] ipvsadm sorts servers as recorded', () => {
  const list = recorded('ipvs/picks', 'ipvsadm -Ln');
  const data = parseIpvs(list, '');
  const backwards = Object.entries(data.servers)
    .map(([key, server]) => [key, { ...server, realServers: server.realServers.toReversed() }])
    .reverse();
  const ipvs = { ...data, tables: EMPTY_KERNEL, servers: Object.fromEntries(backwards) };
  const addresses = (text: string) => text.replace(/Masq.*/g, '');
  expect(addresses(print(ipvsadm, '-Ln', { mode: 'ipvs', ipvs }))).toBe(addresses(list));
});
