import type { Tool, ToolContext, Wait } from '../../../shell/Tool.ts';
import { ToolError } from '../../../shell/ToolError.ts';
import { readLine } from '../../../shell/tools/input.ts';
import { parseOptions } from '../../../shell/tools/options.ts';
import type { Finding } from '../NetTask.ts';
import type { NetAccess } from './NetAccess.ts';
import { databaseReply, failureReason, parsePort, plainRequest } from './NetAccess.ts';

type Reply =
  | string
  | number
  | null
  | Reply[]
  | { readonly status?: string; readonly error?: string };

/** `command` is the one that was sent last; the empty one tests the connection. */
interface Connection {
  readonly password: string;
  readonly command: readonly string[];
}

const PASSWORD_WARNING =
  "Warning: Using a password with '-a' or '-u' option on the command line interface may not be safe.\n";

function rawText(reply: Reply): string {
  if (Array.isArray(reply)) return reply.map(rawText).join('\n');
  if (reply === null || typeof reply !== 'object') return String(reply ?? '');
  return reply.status ?? `${reply.error}\n`;
}

function terminalText(reply: Reply): string {
  if (reply === null) return '(nil)';
  if (typeof reply === 'string') return JSON.stringify(reply);
  if (typeof reply === 'number') return `(integer) ${reply}`;
  if (!Array.isArray(reply)) return reply.status ?? `(error) ${reply.error}`;
  const items = reply.map((item, i) => `${i + 1}) ${terminalText(item).replaceAll('\n', '\n   ')}`);
  return items.join('\n') || '(empty array)';
}

function nextCommand(c: ToolContext, prompt: string): readonly string[] | number | Wait {
  for (let isDue = Boolean(c.result); ; isDue = true) {
    if (isDue && c.isTerminal(0)) c.out(prompt);
    const line = readLine(c);
    if (line === undefined) return { input: 'line' };
    if (line === '' || /^(quit|exit)$/i.test(line.trim())) return 0;
    const words = [...line.matchAll(/"([^"]*)"|'([^']*)'|\S+/g)].map((m) => m[1] ?? m[2] ?? m[0]);
    if (words.length > 0) return words;
  }
}

/** Returns `redis-cli`. A command travels as a request that the server's model reads. */
export function redisCli(net: NetAccess): Tool<Connection> {
  return (c) => {
    const o = parseOptions(c.args, '+h= p= a|pass= raw no-raw no-auth-warning');
    const [host, port] = [o.value('h') ?? '127.0.0.1', parsePort(o.value('p') ?? '6379')];
    let password = c.state?.password ?? o.value('a') ?? c.env['REDISCLI_AUTH'] ?? '';
    const send = (command: readonly string[]): Wait => {
      const path = JSON.stringify(command.length > 0 ? command : ['PING']);
      const headers = { Protocol: 'redis', ...(password && { Password: password }) };
      net.send(c.pid, plainRequest({ host, port, path, headers }));
      c.state = { password, command };
      return {};
    };
    if (!c.state) {
      if (o.has('a') && !o.has('no-auth-warning')) c.err(PASSWORD_WARNING);
      return send(o.operands);
    }
    const finding = c.result as Finding | undefined;
    if (finding?.connectedUs === 0) {
      c.err(`Could not connect to Redis at ${host}:${port}: ${failureReason(finding)}\n`);
      return 1;
    }
    const { command } = c.state;
    if (finding && command.length > 0) {
      const reply = databaseReply(finding) as Reply | undefined;
      if (reply === undefined) throw new ToolError('Protocol error');
      const name = command[0]!.toUpperCase();
      const isRaw = name === 'INFO' || o.has('raw') || !(o.has('no-raw') || c.isTerminal(1));
      c.out(`${isRaw ? rawText(reply) : terminalText(reply)}\n`);
      if (o.operands.length > 0) return /not ?modelled/i.test(terminalText(reply)) ? 127 : 0;
      if (name === 'AUTH' && rawText(reply) === 'OK') password = command.at(-1)!;
      c.state = { password, command };
    }
    const next = nextCommand(c, `${host}:${port}> `);
    return typeof next === 'object' && 'length' in next ? send(next) : next;
  };
}
