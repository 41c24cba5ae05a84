import { KINDS } from '../../../../engine/api/kinds.ts';
import { verbOf } from '../../../../engine/apiserver/authorize.ts';
import type { ApiRequest } from '../../../../engine/api/Request.ts';
import { requestInfo } from '../../../../engine/apiserver/requestInfo.ts';
import { qualified } from '../../../../engine/apiserver/status.ts';
import type { Environment } from '../../../../engine/apiserver/Task.ts';

/** Further combinations of labels are counted without their resource. */
const SERIES_MAX = 5000;

interface Series {
  readonly code: number;
  readonly verb: string;
  readonly group: string;
  readonly resource: string;
  count: number;
}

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
  /** By resource. */
  readonly #requests = new Map<string, Series[]>();
  #size = 0;

  /** Counts a finished request. */
  count(request: ApiRequest, code: number): void {
    const info = requestInfo(request.path);
    const verb = request.method === 'GET' ? verbOf(request, info) : request.method;
    const named = info.kind !== undefined || (code < 400 && this.#size < SERIES_MAX);
    const { group, resource } = named ? info : { group: '', resource: '' };
    const all = this.#requests.get(resource) ?? [];
    const series = all.find((s) => s.code === code && s.verb === verb && s.group === group);
    if (series) return void series.count++;
    this.#requests.set(resource, [...all, { code, verb, group, resource, count: 1 }]);
    this.#size++;
  }

  /** Returns the metrics in Prometheus' text format. */
  text(env: Environment): string {
    const requests = [...this.#requests.values()]
      .flat()
      .map(
        (s) =>
          [
            `code="${s.code}",group="${s.group}",resource="${s.resource}",verb="${s.verb.toUpperCase()}"`,
            s.count,
          ] as const,
      );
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
