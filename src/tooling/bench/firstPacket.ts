import type { ProxyMode } from '../../engine/api/ProxyMode.ts';
import { PROXY_MODES } from '../../engine/api/ProxyMode.ts';
import type { LabClient } from '../../engine/lab/labWay.ts';
import { labWay } from '../../engine/lab/labWay.ts';
import { establishedRules, valueAtShare, spread } from '../../engine/lab/modeLatencies.ts';
import { backgroundPorts } from '../../engine/lab/backgroundPorts.ts';
import { rulesOfMode } from '../../engine/lab/rulesOfMode.ts';
import { MEASURED_ROWS, publishedFigures } from '../../engine/network/latency/figures.ts';
import { rulesUs } from '../../engine/network/latency/firstPacket.ts';
import type { LatencyModel } from '../../engine/network/latency/LatencyModel.ts';
import { MEASURED } from '../../engine/network/latency/measured.ts';
import { PUBLISHED } from '../../engine/network/latency/published.ts';
import { Prng } from '../../engine/sim/Prng.ts';
import { metOf, modelled } from './modelled.ts';
import { cpuSeconds, figure, heapMB, print, within } from './Figure.ts';
import { LAB_CLIENT, LAB_CONFIG } from './labNode.ts';

const REQUESTS = 200;

function round(x: number): number {
  return Number(x.toFixed(2));
}

/** µs of a first packet at p99. */
function p99(mode: ProxyMode, n: number): number {
  return valueAtShare(spread(PUBLISHED, mode, metOf(n, 'any', PUBLISHED)[mode]), 0.99);
}

function againstChart(): void {
  for (const n of [5000, 10_000, 30_000]) {
    for (const mode of ['iptables', 'nftables'] as const) {
      const values = spread(PUBLISHED, mode, metOf(n, 'any', PUBLISHED)[mode]);
      for (const { share, us } of publishedFigures(mode, n)) {
        const p = String(share * 100).padStart(2, '0');
        const what = `first packet, ${mode}, ${n} Services, times the published ${us} µs`;
        within(`first-packet-${mode}-${n}-p${p}`, what, valueAtShare(values, share) / us, {
          low: 0.67,
          high: 1.5,
        });
      }
    }
  }
  for (const [n, ratio] of [
    [5000, 4.2],
    [10_000, 7],
    [30_000, 19],
  ] as const) {
    const value = p99('iptables', n) / p99('nftables', n);
    const what = `p99 of iptables over nftables, ${n} Services; published ${ratio}`;
    within(`first-packet-ratio-${n}`, what, value, {
      low: round(0.75 * ratio),
      high: round(1.25 * ratio),
    });
  }
  const flat = p99('nftables', 30_000) / p99('nftables', 5000);
  within('first-packet-flat', 'p99 of nftables, 30,000 over 5,000 Services', flat, {
    low: 0.9,
    high: 1.1,
  });
}

/** The published model with uniform requests over Services; the chart's quantiles imply skew. */
const EVENLY: LatencyModel = {
  ...PUBLISHED,
  positions: { ...PUBLISHED.positions, value: MEASURED.positions.value, source: 'evenly' },
};

function evenly(): void {
  for (const n of [5000, 10_000, 30_000]) {
    const values = spread(EVENLY, 'iptables', metOf(n, 'any', EVENLY).iptables);
    for (const { share, us } of publishedFigures('iptables', n)) {
      const p = String(share * 100).padStart(2, '0');
      const what = `first packet, iptables, ${n} Services asked evenly, times the published ${us} µs`;
      const [low, high] = share > 0.5 ? [0.67, 1.5] : [0.45, 2.25];
      within(`first-packet-evenly-${n}-p${p}`, what, valueAtShare(values, share) / us, {
        low: low!,
        high: high!,
      });
    }
  }
}

function againstOwn(): void {
  for (const r of MEASURED_ROWS) {
    const { mode, services, place, until, p50 } = r;
    const what = `${until}, ${mode}, ${place} of ${services} Services, times our own ${p50} µs`;
    within(`own-${mode}-${services}-${place}-${until}`, what, modelled(r) / p50, {
      low: 0.75,
      high: 1.25,
    });
  }
}

/** Measures rules on established connections, and their cost over a hundred requests each. */
function keptAlive(): void {
  for (const mode of PROXY_MODES) {
    const [few, many] = [1, 30_000].map((n) => establishedRules(LAB_CONFIG, LAB_CLIENT, mode, n));
    const what = `rules a request on an established connection meets, ${mode}, 30,000 Services over 1`;
    within(`established-${mode}`, what, (many! + 1) / (few! + 1), { low: 1, high: 1 });
  }
  for (const mode of PROXY_MODES) {
    const walks = metOf(10_000, 'any', PUBLISHED)[mode];
    const us = walks.reduce((sum, x) => sum + rulesUs(PUBLISHED, mode, x), 0) / walks.length;
    const what = `1,000 requests/s, 100 a connection, 10,000 Services: CPU for rules, ${mode}`;
    const percent = ((us * 1000) / 100 / 1e6) * 100;
    print(figure(`keep-alive-${mode}`, what, percent, { unit: '% of a core', target: '<= 2' }));
  }
}

/** Measures the CPU time of building four modes' rules, and of one request through them. */
function cost(client: LabClient): void {
  for (const n of [5000, 30_000]) {
    const before = heapMB();
    const ports = backgroundPorts(n);
    const served = [ports[n >> 1]!];
    let rules: readonly ReturnType<typeof rulesOfMode>[] = [];
    const made = cpuSeconds(() => {
      rules = PROXY_MODES.map((mode) => rulesOfMode(mode, { config: LAB_CONFIG, ports, served }));
    });
    const prng = new Prng(1);
    const ask = (): void => {
      for (const r of rules) labWay(r, client, served[0]!, prng);
    };
    ask();
    const cpu = cpuSeconds(() => {
      for (let i = 0; i < REQUESTS; i++) ask();
    });
    const each = (cpu / REQUESTS) * 1000;
    const heap = heapMB() - before;
    const what = (text: string): string => `${text}, four modes, ${n} Services`;
    const limit = n === 5000 ? '<= 1' : '';
    print(
      figure(`lab-request-${n}`, what('CPU of one request'), each, { unit: 'ms', target: limit }),
    );
    print(figure(`lab-rules-${n}`, what('CPU of making the rules'), made * 1000, { unit: 'ms' }));
    print(
      figure(`lab-heap-${n}`, what('Services and rules as data'), heap, {
        unit: 'MB',
        target: '<= 300',
      }),
    );
  }
}

/** Latency of first packets against the published chart and our own measurement, and its cost. */
export function firstPacket(): void {
  cost(LAB_CLIENT);
  againstChart();
  evenly();
  againstOwn();
  keptAlive();
}
