import type { Tool } from '../Tool.ts';
import { NotModelled, ToolError } from '../ToolError.ts';
import { parseOptions } from './options.ts';

/** The control sequences of xterm, without their first escape character. */
const SEQUENCES = new Map(
  Object.entries({
    bold: '[1m',
    dim: '[2m',
    rev: '[7m',
    smso: '[7m',
    rmso: '[27m',
    smul: '[4m',
    rmul: '[24m',
    el: '[K',
    sgr0: '(B\u001B[m',
  }),
);

/** `tput` for the colours and styles of scripts. Every terminal counts as an xterm. */
export const tput: Tool = (c) => {
  const o = parseOptions(c.args, '+T=');
  if (!(o.value('T') ?? c.env['TERM']))
    throw new ToolError('No value for $TERM and no -T specified', 2);
  const [name = '', colour = ''] = o.operands;
  const layer = name === 'setaf' ? '3' : name === 'setab' && '4';
  const sequence = layer && /^[0-7]$/.test(colour) ? `[${layer}${colour}m` : SEQUENCES.get(name);
  if (name === 'colors') c.out('8\n');
  else if (sequence) c.out(`\u001B${sequence}`);
  else throw new NotModelled(`the capability ${o.operands.join(' ')}`);
  return 0;
};
