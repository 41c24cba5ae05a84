import { SECOND } from '../../../engine/sim/time.ts';
import { StopLab } from '../StopLab.ts';
import { difference } from './difference.ts';
import type { Comparison } from './GoldenKind.ts';

/** The recording explains its fields. */
interface Recording {
  readonly versions: { readonly podinfo: string };
  readonly cases: readonly {
    readonly name: string;
    readonly args?: readonly string[];
    readonly env?: Readonly<Record<string, string>>;
    readonly redis?: 'open' | 'password' | 'down' | 'drops';
    readonly ports: readonly number[];
    readonly requests: readonly { readonly request: string }[];
  }[];
}

/** Nothing in the simulated network answers at this address. */
const SILENT = '192.0.2.1';

function ask(lab: StopLab, address: string, request: string): object {
  const [method = '', path, agent = 'curl'] = request.split(' ');
  const data = /^(?:POST|PUT)$/.test(method) ? ['-d', method] : [];
  const verb = method === 'HEAD' ? ['-I'] : ['-X', method];
  const { response, totalUs } = lab.curl(...verb, ...data, '-A', agent, address + path)().finding!;
  const { status = 0, headers, body = '' } = response ?? {};
  const type = headers?.['Content-Type'] ?? '';
  const seen = { request, status, type, waits: totalUs >= 30 * SECOND };
  if (type.includes('html')) return seen;
  return {
    ...seen,
    body: type.includes('json') ? { ...JSON.parse(body), hostname: undefined } : body,
  };
}

/** Repeats the requests that the real podinfo got. Redis runs in the same Pod. */
export function replayPodinfo(json: unknown): readonly Comparison[] {
  const { versions, cases } = json as Recording;
  const lab = new StopLab();
  return cases.map(({ name, args = [], env = {}, redis, ports, requests }) => {
    const password = redis === 'password' ? ['--requirepass', 'secret'] : [];
    const hasRedis = redis === 'open' || redis === 'password';
    const pod = lab.start({
      image: `stefanprodan/podinfo:${versions.podinfo}`,
      command: ['./podinfo', ...args],
      env: Object.entries(env).map(([variable, value]) => ({
        name: variable,
        value: redis === 'drops' ? value.replace('127.0.0.1', SILENT) : value,
      })),
      others: hasRedis ? [{ name: 'redis', image: 'redis:7.0', args: password }] : [],
    });
    lab.wait(5);
    const [server] = lab.runtime.programs.serversOf(lab.container(pod)!.id);
    const got = {
      ports: server?.sockets.map(({ port }) => port),
      requests: requests.map(({ request }) => ask(lab, `${lab.ip(pod)}:${ports[0]}`, request)),
    };
    return difference({ ports, requests }, got, name) ?? { equal: true };
  });
}
