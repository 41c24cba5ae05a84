import { byteLength } from '../../../../go/bytes.ts';
import type { ToolContext, Wait } from '../../../../shell/Tool.ts';
import { NotModelled, ToolError } from '../../../../shell/ToolError.ts';
import { SECOND } from '../../../../sim/time.ts';
import { responseHead } from '../../fetchOutput.ts';
import type { LocalEnd } from '../../NetRequest.ts';
import type { Finding } from '../../NetTask.ts';
import type { NetAccess } from '../NetAccess.ts';
import { canBind, isUnresolved, plainRequest } from '../NetAccess.ts';
import { connectionText, errorText, resetText } from './connectionText.ts';
import { typedMessage } from './typedMessage.ts';
import type { Netcat } from './parseNetcat.ts';
import { idleUs, portOf, portsOf } from './parseNetcat.ts';
import { isNumericHost } from '../../../../go/ip.ts';

/** The state of a client between its steps. */
export interface ClientState {
  /** `testing`: it sends datagrams to learn whether a port is closed. `quitting`: the pause of `-q`. */
  readonly phase: 'new' | 'connecting' | 'testing' | 'open' | 'answering' | 'quitting';
  /** The index of the present port. */
  readonly at: number;
  readonly exit: number;
  /** The result of connecting. */
  readonly socket?: Finding;
  /** When the present wait ends. */
  readonly until?: number;
  /** Datagrams that the test has yet to send. */
  readonly tests?: number;
  /** Input that is not a whole request yet. */
  readonly pending?: string;
  /** The input has ended. */
  readonly isAtEnd?: boolean;
  /** What was sent last on a connection; undefined before the first message. */
  readonly last?: 'text' | 'http';
  /** Bytes sent and received, and the number of answers. */
  readonly sent: number;
  readonly received: number;
  readonly answers: number;
}

const NEW: ClientState = { phase: 'new', at: 0, exit: 1, sent: 0, received: 0, answers: 0 };

const SILENT = { lacksKeepalive: true } as const;

/** OpenBSD's test of a UDP port takes so many seconds without `-w`. */
const UDP_TEST_SECONDS = 3;

/** The work of a datagram, so that endless input cannot flood the simulation. */
const DATAGRAM_UNITS = 500;

/** One step of `nc` as a client. It sends what its input has, and waits for the answer before it reads on. */
export class Client {
  readonly #c: ToolContext<ClientState>;
  readonly #net: NetAccess;
  readonly #nc: Netcat;
  readonly #host: string;
  readonly #ports: readonly number[];

  constructor(c: ToolContext<ClientState>, net: NetAccess, nc: Netcat) {
    this.#c = c;
    this.#net = net;
    this.#nc = nc;
    this.#ports = portsOf(nc);
    const [host = '', port] = nc.options.operands;
    this.#host = port === undefined ? host.split(':')[0]! : host;
  }

  step(): number | Wait {
    const { phase, until = Infinity } = this.#state;
    const finding = this.#c.result as Finding | undefined;
    if (phase === 'new') return this.#connect();
    if (phase === 'connecting') return this.#connected(finding!);
    if (phase === 'testing') return this.#test(finding);
    if (phase === 'quitting') return until > this.#c.now ? { until } : 0;
    if (finding) return this.#received(finding);
    return until <= this.#c.now ? this.#nextPort() : this.#transfer();
  }

  get #state(): ClientState {
    return this.#c.state ?? NEW;
  }

  get #port(): number {
    return this.#ports[this.#state.at]!;
  }

  #set(fields: Partial<ClientState>): void {
    this.#c.state = { ...this.#state, ...fields };
  }

  #localEnd(): LocalEnd {
    const nc = this.#nc;
    const [ip = '0.0.0.0', port] = [nc.options.value('s'), nc.options.value('p')];
    if (ip !== '0.0.0.0' && !canBind(this.#net, ip)) {
      const reason = errorText(nc, 'Cannot assign requested address');
      throw new ToolError(`${nc.program === 'busybox' ? 'bind' : 'bind failed'}: ${reason}`);
    }
    return { ...(ip !== '0.0.0.0' && { ip }), ...(port && { port: portOf(nc, port) }) };
  }

  #connect(): number | Wait {
    const { udp, waitUs, options, program } = this.#nc;
    if (program === 'openbsd' && options.has('n') && !isNumericHost(this.#host)) {
      const reason = errorText(this.#nc, 'Name or service not known');
      throw new ToolError(`getaddrinfo for host "${this.#host}" port ${this.#port}: ${reason}`);
    }
    const peer = { host: this.#host, port: this.#port, local: this.#localEnd() };
    const c = this.#c;
    const net = this.#net;
    const keep = net.write !== undefined && !options.has('z');
    // Where no connection can be kept, piped input goes out with the first one.
    const isPiped = !net.write && !udp && !options.has('z') && !c.isTerminal(0);
    const text = isPiped ? c.readAll() : '';
    if (udp)
      net.send(c.pid, { kind: 'datagram', ...peer, connectTimeoutUs: 0, connectsOnly: true });
    else if (text === '')
      net.send(c.pid, { kind: 'dial', ...peer, connectTimeoutUs: waitUs, keep, ...SILENT });
    else {
      const { line, isHttp } = typedMessage(text, true)!;
      net.send(c.pid, plainRequest({ ...peer, ...line, connectTimeoutUs: waitUs, ...SILENT }));
      this.#set({ last: isHttp ? 'http' : 'text', sent: byteLength(text) });
    }
    this.#set({ phase: 'connecting' });
    return {};
  }

  #connected(socket: Finding): number | Wait {
    const { udp, options, program, waitUs } = this.#nc;
    this.#set({ socket });
    if (this.#state.last && (socket.response || socket.connectedUs > 0)) {
      this.#c.err(connectionText(this.#nc, this.#host, this.#port, { ...socket, outcome: 'ok' }));
      this.#set({ exit: 0 });
      return this.#received(socket);
    }
    const isOpenBsd = program === 'openbsd';
    const isTested = options.has('z') || (isOpenBsd && options.has('v') && this.#c.isTerminal(0));
    if (!udp || socket.outcome !== 'ok' || !isTested)
      return this.#report(socket, !(udp && isOpenBsd));
    const tests = isOpenBsd ? waitUs / SECOND || UDP_TEST_SECONDS : 1;
    this.#set({ phase: 'testing', tests, until: this.#c.now });
    return this.#test(undefined);
  }

  /** A UDP port counts as open unless an ICMP error comes back. */
  #test(finding: Finding | undefined): number | Wait {
    const { until = 0, tests = 0, socket } = this.#state;
    const { now } = this.#c;
    if (finding && finding.outcome !== 'ok') return this.#report(finding, true);
    if (until > now) return { until };
    if (tests === 0) return this.#report(socket!, true);
    const isOpenBsd = this.#nc.program === 'openbsd';
    const next = now + (isOpenBsd ? SECOND : this.#nc.waitUs || SECOND);
    this.#sendDatagram(isOpenBsd ? 'X' : '\0');
    this.#set({ tests: tests - 1, until: next });
    return { until: next };
  }

  #report(f: Finding, showsSuccess: boolean): number | Wait {
    const { program, options } = this.#nc;
    const isOpen = f.outcome === 'ok';
    const text = connectionText(this.#nc, this.#host, this.#port, f);
    if (isOpen && program === 'telnet') this.#c.out(text);
    else if (!isOpen || showsSuccess) this.#c.err(text);
    if (isUnresolved(f)) return program === 'ncat' ? 2 : 1;
    if (isOpen) this.#set({ exit: 0, phase: 'open' });
    return isOpen && !options.has('z') ? this.#transfer() : this.#nextPort();
  }

  #nextPort(): number | Wait {
    const { at, exit, sent, received } = this.#state;
    if (at + 1 < this.#ports.length) {
      this.#c.state = { ...NEW, at: at + 1, exit };
      return this.#connect();
    }
    if (this.#nc.program === 'busybox' && this.#nc.options.values('v').length > 1)
      this.#c.err(`sent ${sent}, rcvd ${received}\n`);
    return exit;
  }

  #received(f: Finding): number | Wait {
    const { last, sent, received, answers } = this.#state;
    const { rawReply = '' } = f;
    const response = sent > 0 ? f.response : undefined;
    const { udp, options } = this.#nc;
    if (response && last === 'text')
      throw new NotModelled('sending other text to this HTTP server');
    const text = response ? responseHead(response) + response.body : rawReply;
    this.#c.out(text);
    const counts = { received: received + byteLength(text), answers: answers + (text ? 1 : 0) };
    this.#set({ ...counts, phase: 'open' });
    if (counts.answers >= options.number('W', Infinity)) return this.#nextPort();
    if (udp ? f.outcome === 'ok' : f.isOpen) return this.#transfer();
    if (!udp && f.outcome === 'reset') {
      const { program } = this.#nc;
      this.#c[program === 'telnet' ? 'out' : 'err'](resetText(this.#nc));
      if (program === 'ncat' || program === 'telnet') return 1;
    }
    return this.#quit();
  }

  #quit(): number | Wait {
    const { quitUs } = this.#nc;
    if (!quitUs) return this.#nextPort();
    this.#set({ phase: 'quitting', until: this.#c.now + quitUs });
    return { until: this.#c.now + quitUs };
  }

  /** Returns the input that has arrived since the last call. */
  #read(): string {
    const { options } = this.#nc;
    if (this.#state.isAtEnd || options.has('d')) return '';
    const text = this.#c.read();
    const more = text ? this.#c.read() : text;
    if (more === undefined) this.#set({ isAtEnd: true });
    const all = (text ?? '') + (more ?? '');
    return options.has('C') ? all.replace(/\r?\n/g, '\r\n') : all;
  }

  #transfer(): number | Wait {
    const nc = this.#nc;
    const wasAtEnd = this.#state.isAtEnd;
    const text = this.#read();
    const { isAtEnd = false, sent } = this.#state;
    this.#set({ sent: sent + byteLength(text) });
    if (nc.udp) {
      if (text !== '') this.#sendDatagram(text);
      if (isAtEnd && nc.quitUs !== undefined) return this.#quit();
    } else if (!this.#sendText(text, isAtEnd && !wasAtEnd)) return this.#quit();
    const us = idleUs(nc, isAtEnd);
    const until = us > 0 ? this.#c.now + us : undefined;
    this.#set({ until });
    const reads = !isAtEnd && !nc.options.has('d') && this.#state.phase === 'open';
    return { ...(reads && { input: 'some' }), ...(until && { until }) };
  }

  #sendDatagram(body: string): void {
    this.#c.spend(DATAGRAM_UNITS);
    const { ip: host, localPort: port } = this.#state.socket!;
    const local = { ...this.#localEnd(), port };
    const peer = { host, port: this.#port, local, connectTimeoutUs: 0 };
    this.#net.send(this.#c.pid, { kind: 'datagram', ...peer, body });
  }

  /** Sends what makes a whole message. Returns false when nothing will follow on the connection. */
  #sendText(text: string, hasEnded: boolean): boolean {
    const { pending = '', last } = this.#state;
    const net = this.#net;
    const all = pending + text;
    const message = typedMessage(all, hasEnded);
    this.#set({ pending: message ? '' : all });
    if (!message) return true;
    const { line, isHttp, endsConnection } = message;
    const isLast = endsConnection || (hasEnded && this.#nc.halfCloses);
    // Send an empty message, so that a server can send its greeting.
    if (all === '' && (!net.write || (last && !isLast)))
      return net.write !== undefined || !hasEnded;
    this.#set({ phase: 'answering', last: isHttp ? 'http' : 'text' });
    if (net.write) net.write(this.#c.pid, line, isLast);
    else
      net.send(
        this.#c.pid,
        plainRequest({ host: this.#host, port: this.#port, ...line, ...SILENT }),
      );
    return true;
  }
}
