import { ipvsOf, tablesOf } from '../../../../engine/network/kernel/NodeRules.ts';
import { IPSET_NAMES, IPSETS } from '../../../../engine/network/rules/ipvs/ipsets.ts';
import { NotModelled, ToolError } from '../../../../engine/shell/ToolError.ts';
import { parseOptions } from '../../../../engine/shell/tools/options.ts';
import type { KernelReader } from './KernelReader.ts';

/** `ipset list`, without what depends on the kernel: revision, hash seed and size in memory. */
export const ipset: KernelReader = (args, { rules }) => {
  const o = parseOptions(
    args.map((arg) => arg.replace(/^-(name|terse)$/, '-$&')),
    'L|list n|name t|terse',
  );
  const [command, wanted, ...rest] = o.has('L') ? ['list', ...o.operands] : o.operands;
  if (command !== 'list' || rest.length > 0)
    throw new NotModelled('commands other than list [NAME]');
  const entries = ipvsOf(rules)?.entries;
  const names = IPSET_NAMES.filter((name) => entries && name === (wanted ?? name));
  if (wanted !== undefined && names.length === 0)
    throw new ToolError('The set with the given name does not exist');
  if (o.has('n')) return names;
  const matches = Object.values(tablesOf(rules))
    .flatMap((chains) => Object.values(chains).flat())
    .flatMap((rule) => rule.matches);
  const lines = names.flatMap((name) => {
    const { type } = IPSETS[name];
    const members = Object.keys(entries?.[name] ?? {}).sort();
    return [
      '',
      `Name: ${name}`,
      `Type: ${type}`,
      `Header: ${type === 'bitmap:port' ? 'range 0-65535' : 'family inet hashsize 1024 maxelem 65536'}`,
      `References: ${matches.filter((m) => m.is === 'set' && m.name === name).length}`,
      `Number of entries: ${members.length}`,
      ...(o.has('t') ? [] : ['Members:', ...members]),
    ];
  });
  return lines.slice(1);
};
