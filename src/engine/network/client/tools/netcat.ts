import type { Tool, ToolContext, Wait } from '../../../shell/Tool.ts';
import { NotModelled, ToolError } from '../../../shell/ToolError.ts';
import type { Options } from '../../../shell/tools/options.ts';
import { parseOptions } from '../../../shell/tools/options.ts';
import { echoText } from '../../../shell/tools/printing.ts';
import { responseHead } from '../fetchOutput.ts';
import type { HttpRequest } from '../NetRequest.ts';
import type { Finding } from '../NetTask.ts';
import { parseHeaders, secondsOption } from '../parseFetch.ts';
import type { NetAccess } from './NetAccess.ts';
import { failureReason, isUnresolved, parsePort, plainRequest } from './NetAccess.ts';

const NCAT_OPTIONS = 'l|listen k|keep-open p= v z n w|wait= 4 c|sh-exec= send-only m|max-conns=';

type Phase = 'listening' | 'dialling' | 'reading' | 'sent' | 'sentRaw';

function listen(
  c: ToolContext<Phase>,
  net: NetAccess,
  o: Options,
  program: readonly string[],
): number | Wait {
  if (c.state) {
    if (o.has('c')) throw new NotModelled('a command for each connection');
    if (program.length === 0) c.out(c.result as string);
    return o.has('k') || o.values('l').length > 1 ? {} : 0;
  }
  if (!net.listen) throw new NotModelled('listening on this machine');
  if (!/(^|\/)echo$/.test(program[0] ?? 'echo'))
    throw new NotModelled('-e with a program other than echo');
  const port = parsePort(o.value('p') ?? o.operands.at(-1));
  const reply =
    program.length > 0 ? echoText(program.slice(1)) : c.isTerminal(0) ? '' : c.readAll();
  if (!net.listen(c.pid, port, reply)) throw new ToolError('bind: Address already in use');
  if (o.has('v')) c.err(`listening on [::]:${port} ...\n`);
  c.state = 'listening';
  return {};
}

function reportConnection(c: ToolContext, o: Options, f: Finding): void {
  const [host, port] = o.operands;
  const isOpen = f.outcome === 'ok';
  if (isUnresolved(f)) {
    throw new ToolError(
      c.busybox
        ? `bad address '${host}'`
        : `getaddrinfo for host "${host}" port ${port}: ${failureReason(f)}`,
    );
  }
  if (c.name === 'telnet') {
    if (!isOpen) throw new ToolError(`can't connect to remote host (${f.ip}): ${failureReason(f)}`);
    c.out(`Connected to ${host}\n`);
  } else if (o.has('v') && c.busybox) {
    const peer = `${host} (${f.ip}:${port})`;
    c.err(isOpen ? `${peer} open\n` : `nc: ${peer}: ${failureReason(f)}\n`);
  } else if (o.has('v')) {
    const failure = `nc: connect to ${host} (${f.ip}) port ${port} (tcp) failed: ${failureReason(f)}\n`;
    c.err(isOpen ? `Connection to ${host} (${f.ip}) ${port} port [tcp/*] succeeded!\n` : failure);
  }
}

/** Parses a typed HTTP request. Other text travels as the body of a request marked `raw`. */
function requestOf(text: string): Partial<HttpRequest> {
  const [head = '', body = ''] = text.split(/\r?\n\r?\n(.*)/s);
  const [, method, path] = /^([A-Z]+) (\/\S*)/.exec(head) ?? [];
  if (!method || !path) return { headers: { Protocol: 'raw' }, body: text };
  return { method, path, headers: parseHeaders(head.split('\n').slice(1)), body };
}

/** Returns `nc` and `telnet`: a test of a port, one exchange, or a listener. */
export function netcat(net: NetAccess): Tool<Phase> {
  return (c) => {
    const end = c.args.includes('-e') ? c.args.indexOf('-e') : c.args.length;
    const o = parseOptions(
      c.args.slice(0, end),
      c.name === 'ncat' ? NCAT_OPTIONS : 'l k p= v z n w= q= N 4',
    );
    if (o.has('l')) return listen(c, net, o, c.args.slice(end + 1));
    if (end < c.args.length || o.has('c')) throw new NotModelled('a program for a client');
    if (o.operands.length > 2 || o.operands[1]?.includes('-'))
      throw new NotModelled('several ports');
    const connectTimeoutUs = secondsOption(o, 'w');
    const peer = { host: o.operands[0] ?? '', port: parsePort(o.operands[1]), connectTimeoutUs };
    const finding = c.result as Finding;
    if (!c.state) {
      net.send(c.pid, { kind: 'dial', ...peer });
      c.state = 'dialling';
      return {};
    }
    if (c.state === 'dialling') {
      reportConnection(c, o, finding);
      if (finding.outcome !== 'ok') return 1;
      c.state = 'reading';
      return o.has('z')
        ? 0
        : { input: 'line', ...(o.has('w') && { until: c.now + connectTimeoutUs }) };
    }
    if (c.state === 'reading') {
      const text = c.isTerminal(0) ? (c.read() ?? '') : c.readAll();
      if (text.trim() === '') return 0;
      const request = requestOf(text);
      net.send(c.pid, plainRequest({ ...peer, ...request }));
      c.state = request.method ? 'sent' : 'sentRaw';
      return {};
    }
    const { response, rawReply } = finding;
    if (response && c.state === 'sentRaw')
      throw new NotModelled('sending other text to an HTTP server');
    c.out(response ? responseHead(response) + response.body : (rawReply ?? ''));
    return finding.connectedUs > 0 ? 0 : 1;
  };
}

/** Returns the tool behind bash's `/dev/tcp/HOST/PORT`. It prints the reason of a failure. */
export function tcpDevice(net: NetAccess): Tool {
  return (c) => {
    const finding = c.result as Finding | undefined;
    if (!finding) {
      net.send(c.pid, {
        kind: 'dial',
        host: c.args[0] ?? '',
        port: Number(c.args[1]) || 0,
        connectTimeoutUs: 0,
      });
      return {};
    }
    if (finding.outcome !== 'ok') c.out(failureReason(finding));
    return 0;
  };
}
