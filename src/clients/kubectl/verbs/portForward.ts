import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import { compileRegex } from '../../../engine/shell/text/Regex.ts';
import type { Command, Invocation } from '../cli/Command.ts';
import { Client } from '../client/Client.ts';
import { KubectlError, usageError } from '../../../engine/kubectl/errors.ts';
import type {
  LocalPorts,
  LocalRequest,
  LocalResponse,
  LocalServer,
  RunningForward,
} from '../client/LocalPorts.ts';
import type { KubeRequest } from '../../../engine/kubectl/KubeRequest.ts';
import { untilAborted } from '../client/untilAborted.ts';
import { listAt, textAt } from '../print/read.ts';
import { namedObject, podOf, streamRequest } from './container/target.ts';

const HINT =
  'hint: you can reach this port with curl or wget in the terminal, but not from your browser. Open a second terminal, or add & to run the command in the background.\n';

const browserHint = (port: number): string =>
  `hint: open http://localhost:${port} in the simulated browser of the Application view. To use curl, open a second terminal, or add & to run the command in the background.\n`;

function portsOf(c: Invocation): LocalPorts {
  if (c.env.ports) return c.env.ports;
  throw new KubectlError(`not modelled: kubectl ${c.verb} outside of the terminal`);
}

const NO_ADDRESS = 'cannot assign requested address';
const ADDRESS_HINT =
  'hint: that IP address does not belong to this machine. Use --address=0.0.0.0, or run "ssh cp-1" first and use the IP address of that node\n';

/** Returns the port that a number or name means, as the object and as the Pod have it. */
function resolvePort(
  object: KubeObject,
  pod: KubeObject,
  given: string,
): readonly [own: number, inPod: number] {
  if (object.kind === 'Service') {
    const port = listAt(object, 'spec.ports').find(
      (p) => String(p['port']) === given || p['name'] === given,
    );
    if (!port)
      throw new KubectlError(
        `Service ${object.metadata?.name} does not have a service port ${given}`,
      );
    return [Number(port['port']), resolvePort(pod, pod, String(port['targetPort']))[1]];
  }
  const named = listAt(pod, 'spec.containers')
    .flatMap((x) => listAt(x, 'ports'))
    .find((p) => p['name'] === given);
  const port = Number(named?.['containerPort'] ?? given);
  if (Number.isInteger(port) && port > 0 && port < 65_536) return [port, port];
  throw new KubectlError(`Pod '${pod.metadata?.name}' does not have a named port '${given}'`);
}

async function forward(c: Invocation, lost: AbortController): Promise<void> {
  const object = await namedObject(c, c.args[0]!);
  const pod = await podOf(c, object);
  const phase = textAt(pod, 'status.phase');
  if (phase !== 'Running')
    throw new KubectlError(
      `unable to forward port because pod is not running. Current status=${phase}`,
    );
  await c.client.ask(streamRequest(pod, 'portforward', {})).catch((error: Error) => {
    c.env.signal.throwIfAborted();
    const message = error.message.replace(/^Error from server \(\w+\): /, '');
    throw new KubectlError(`error upgrading connection: ${message}`);
  });
  let first: number | undefined;
  for (const pair of c.args.slice(1)) {
    const [given = '', from] = pair.split(':').reverse();
    const [own, remote] = resolvePort(object, pod, given);
    const wanted = Number(from ?? own);
    if (!(wanted >= 0 && wanted < 65_536))
      throw new KubectlError(`error parsing local port '${from}'`);
    const server = async (body: LocalRequest, client = c.client): Promise<LocalResponse> => {
      c.env.out(`Handling connection for ${local}\n`);
      try {
        return (await client.ask(
          streamRequest(pod, 'portforward', { query: { ports: String(remote) }, body }),
        )) as LocalResponse;
      } catch (error) {
        c.env.err(
          `an error occurred forwarding ${local} -> ${remote}: ${(error as Error).message}\n`,
        );
        lost.abort(new KubectlError('lost connection to pod'));
        throw error;
      }
    };
    const [ports, asked] = [portsOf(c), c.flags.list('address')];
    const addresses = asked.filter((address) => ports.hasAddress(address));
    const isForeign = addresses.length === 0;
    const local = isForeign ? undefined : ports.listen(wanted, server, c.env.signal, addresses);
    if (local === undefined) {
      const socket = `${asked[0]?.replace('localhost', '127.0.0.1')}:${wanted}`;
      const reason = isForeign ? NO_ADDRESS : 'address already in use';
      c.env.err(`Unable to listen on port ${wanted}: listen tcp4 ${socket}: bind: ${reason}\n`);
      throw new KubectlError(
        `unable to listen on any of the requested ports: [{${wanted} ${remote}}]\n${isForeign ? ADDRESS_HINT : ''}`.trimEnd(),
      );
    }
    const key = `Pod/${pod.metadata?.namespace}/${pod.metadata?.name}`;
    const stop = (): void => lost.abort(new KubectlError('port-forward was stopped'));
    const send: RunningForward['send'] = (request, transport) =>
      server(request, new Client(transport, c.env.err, c.env.signal));
    first ??= local;
    ports.announce({ pod: key, localPort: local, podPort: remote, send, stop }, c.env.signal);
    for (const address of addresses.flatMap((a) =>
      a === 'localhost' ? ['127.0.0.1', '[::1]'] : a,
    )) {
      c.env.out(`Forwarding from ${address}:${local} -> ${remote}\n`);
    }
  }
  if (c.env.ask) c.env.err(portsOf(c).onForwards ? browserHint(first!) : HINT);
}

/** `kubectl port-forward`, for HTTP. Models: kubectl pkg/cmd/portforward */
export const PORT_FORWARD: Command = {
  flags: {
    address: { type: 'list', initial: 'localhost' },
    'pod-running-timeout': { type: 'duration', initial: '1m0s' },
  },
  async run(c) {
    if (c.args.length < 2)
      throw usageError(c.verb, 'TYPE/NAME and list of ports are required for port-forward');
    const lost = new AbortController();
    await portsOf(c).expect(forward(c, lost));
    await untilAborted(c.env.signal, untilAborted(lost.signal));
  },
};

/** Returns a server that passes requests on to the API server, with JSON indented as it is for curl. */
export function apiServerAt(send: Invocation['client']['send']): LocalServer {
  return async ({ method, path: url, headers: given, body }): Promise<LocalResponse> => {
    const [path = '/', search] = url.split('?');
    const query = Object.fromEntries(new URLSearchParams(search));
    if (/\/pods\/[^/]+\/(?:exec|attach)/.test(path))
      return { status: 403, server: '', body: 'Forbidden\n' };
    if (/^(?:1|true)$/.test(query['watch'] ?? ''))
      return { status: 501, server: '', body: 'not modelled: a watch with curl\n' };
    const headers = Object.fromEntries(
      Object.entries(given).map(([name, value]) => [name.toLowerCase(), value]),
    );
    const answer = await send({
      method: method as KubeRequest['method'],
      path,
      query,
      headers,
      body,
    });
    const head = { status: answer.code || 500, server: '' };
    if (typeof answer.body === 'string' || answer.body === undefined) {
      const own = Object.entries(answer.headers ?? {}).map(([name, value]) => [
        name,
        String(value),
      ]);
      return { ...head, body: answer.body ?? '', headers: Object.fromEntries(own) };
    }
    return {
      ...head,
      body: JSON.stringify(answer.body, undefined, 2),
      headers: { 'Content-Type': 'application/json' },
    };
  };
}

/** Returns the proxy's server, which refuses the hosts that `--accept-hosts` does not match. */
function filteredApi(c: Invocation): LocalServer {
  const api = apiServerAt((r) => c.client.send(r));
  const patterns = c.flags.text('accept-hosts').split(',');
  // Go repeats an anchor, so the widespread `^*$` matches every host.
  const accepted = patterns.map((text) => compileRegex(text.replace(/^\^\*/, ''), 'perl'));
  return (request) => {
    const host = (request.headers['Host'] ?? '').replace(/:\d+$/, '');
    return accepted.some((pattern) => pattern.test(host))
      ? api(request)
      : Promise.resolve({ status: 403, server: '', body: 'Forbidden\n' });
  };
}

/** `kubectl proxy`. Models: kubectl pkg/cmd/proxy */
export const PROXY: Command = {
  flags: {
    port: { type: 'int', short: 'p', initial: '8001' },
    address: { type: 'string', initial: '127.0.0.1' },
    'accept-hosts': { type: 'string', initial: String.raw`^localhost$,^127\.0\.0\.1$,^\[::1\]$` },
  },
  async run(c) {
    const [address, wanted] = [c.flags.text('address'), c.flags.int('port')];
    if (!portsOf(c).hasAddress(address))
      throw new KubectlError(
        `listen tcp ${address}:${wanted}: bind: ${NO_ADDRESS}\n${ADDRESS_HINT}`.trimEnd(),
      );
    const port = portsOf(c).listen(wanted, filteredApi(c), c.env.signal, [address]);
    if (port === undefined)
      throw new KubectlError(`listen tcp ${address}:${wanted}: bind: address already in use`);
    c.env.out(`Starting to serve on ${address}:${port}\n`);
    if (c.env.ask) c.env.err(HINT);
    await untilAborted(c.env.signal);
  },
};
