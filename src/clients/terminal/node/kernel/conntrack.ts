import type { Tuple } from '../../../../engine/network/kernel/Conntrack.ts';
import { conntrackLine } from '../../../../engine/network/kernel/conntrackText.ts';
import { NotModelled, ToolError } from '../../../../engine/shell/ToolError.ts';
import { parseOptions } from '../../../../engine/shell/tools/options.ts';
import { isIPv4 } from '../../../../engine/go/ip.ts';
import type { KernelReader } from './KernelReader.ts';

/** A filter's first spelling is the field of the original tuple that it compares. */
const OPTIONS =
  'L|dump protocol|p|proto|protonum= src|s|orig-src= dst|d|orig-dst= sport|orig-port-src= dport|orig-port-dst=';

/** `conntrack -L`. */
export const conntrack: KernelReader = (args, { connections, now }, note) => {
  const o = parseOptions(args, OPTIONS);
  if (!o.has('L') || o.operands.length > 0) throw new NotModelled('commands other than -L');
  const filters = o.given.filter(([name]) => name !== 'L');
  for (const [name, value] of filters) {
    if (name === 'protocol') {
      if (!/^(tcp|udp|icmp)$/i.test(value)) throw new NotModelled(`the protocol ${value}`);
    } else if (name.endsWith('port') ? !/^\d+$/.test(value) : !isIPv4(value))
      throw new ToolError(`invalid value '${value}' for --${name}`, 2);
  }
  const shown = connections.filter(({ original }) =>
    filters.every(([name, value]) => `${original[name as keyof Tuple]}` === value.toLowerCase()),
  );
  note(`conntrack v1.4.7 (conntrack-tools): ${shown.length} flow entries have been shown.`);
  return shown.map((c) => conntrackLine(c, now));
};
