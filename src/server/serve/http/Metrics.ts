import { KINDS } from '../../../engine/api/kinds.ts';
import { verbOf } from '../../../engine/apiserver/authorize.ts';
import type { ApiRequest } from '../../../engine/apiserver/Request.ts';
import { requestInfo } from '../../../engine/apiserver/requestInfo.ts';
import { qualified } from '../../../engine/apiserver/status.ts';
import type { Environment } from '../../../engine/apiserver/Task.ts';

/** Further combinations of labels are counted without their resource. */
const SERIES_MAX = 5000;

function family(
  name: string,
  type: string,
  help: string,
  samples: Iterable<readonly [string, number]>,
): string {
  const lines = [...samples].map(
    ([labels, value]) => `${name}${labels && `{${labels}}`} ${value}\n`,
  );
  return `# HELP ${name} ${help}\n# TYPE ${name} ${type}\n${lines.join('')}`;
}

/** Counts the requests of real clients and prints `/metrics`. */
export class Metrics {
  /** The number of open watches. */
  watches = 0;
  readonly #requests = new Map<string, number>();

  /** Counts a finished request. */
  count(request: ApiRequest, code: number): void {
    const info = requestInfo(request.path);
    const verb = request.method === 'GET' ? verbOf(request, info) : request.method;
    const named = info.kind !== undefined || (code < 400 && this.#requests.size < SERIES_MAX);
    const key = named ? `${code} ${verb} ${info.group} ${info.resource}` : `${code} ${verb}  `;
    this.#requests.set(key, (this.#requests.get(key) ?? 0) + 1);
  }

  /** Returns the metrics in Prometheus' text format. */
  text(env: Environment): string {
    const requests = [...this.#requests].map(([key, n]) => {
      const [code, verb = '', group, resource] = key.split(' ');
      return [
        `code="${code}",group="${group}",resource="${resource}",verb="${verb.toUpperCase()}"`,
        n,
      ] as const;
    });
    const objects = KINDS.map(
      (k) => [`resource="${qualified(k)}"`, env.list(k.resource, '').length] as const,
    );
    const { user, system } = process.cpuUsage();
    const { rss, heapUsed } = process.memoryUsage();
    return [
      family('apiserver_request_total', 'counter', 'Finished requests over HTTPS.', requests),
      family('apiserver_longrunning_requests', 'gauge', 'Open watches over HTTPS.', [
        ['verb="WATCH"', this.watches],
      ]),
      family(
        'apiserver_storage_objects',
        'gauge',
        'Stored objects of each built-in kind.',
        objects,
      ),
      family('process_cpu_seconds_total', 'counter', 'CPU time of the whole simulation.', [
        ['', (user + system) / 1e6],
      ]),
      family('process_resident_memory_bytes', 'gauge', 'Memory of the whole simulation.', [
        ['', rss],
      ]),
      family('nodejs_heap_size_used_bytes', 'gauge', 'Used part of the JavaScript heap.', [
        ['', heapUsed],
      ]),
    ].join('');
  }
}
