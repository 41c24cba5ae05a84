import { TUNNEL_RULE_TEXT } from '../../../../engine/network/kernel/tunnelRule.ts';
import { NotModelled, ToolError } from '../../../../engine/shell/ToolError.ts';
import type { NodeTool } from '../NodeTool.ts';

/** The commands of `iptables` that add or delete a rule. */
export const CHANGES_RULE = /^(-[IAD]|--(insert|append|delete))$/;

/** Adds or deletes the one rule that a user can write: it blocks the port of the VXLAN tunnel. */
export const changeFirewall: NodeTool = async ({ args, order, machine }) => {
  const command = args.find((arg) => CHANGES_RULE.test(arg))!;
  const isBlocked = !/^-(D|-delete)$/.test(command);
  const rule = args
    .filter((arg) => arg !== command)
    .join(' ')
    .replace(/-t filter |-m udp |-w /g, '');
  const tables = await order({ ask: 'kernelTables', node: machine.name });
  const isByNumber = !isBlocked && tables?.dropsTunnel && rule === 'INPUT 1';
  if (rule !== TUNNEL_RULE_TEXT && !isByNumber)
    throw new NotModelled(`option ${command} with a rule other than ${TUNNEL_RULE_TEXT}`);
  if (!isBlocked && !tables?.dropsTunnel)
    throw new ToolError('Bad rule (does a matching rule exist in that chain?).');
  await order({ ask: 'command', command: { do: 'tunnelPort', machine: machine.name, isBlocked } });
};
