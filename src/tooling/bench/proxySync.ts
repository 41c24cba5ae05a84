import type { ProxyMode } from '../../engine/api/ProxyMode.ts';
import { PROXY_MODES } from '../../engine/api/ProxyMode.ts';
import { syncMs } from '../../engine/network/latency/syncCosts.ts';
import { SYNC_FIGURES } from '../../engine/network/latency/syncFigures.ts';
import { SYNC_MODELS } from '../../engine/network/latency/syncModels.ts';
import type { IptablesKernel } from '../../engine/network/rules/iptables/IptablesKernel.ts';
import { FRESH_KERNEL, restoreText } from '../../engine/network/rules/iptables/IptablesKernel.ts';
import { applyIptables, syncIptables } from '../../engine/network/rules/iptables/syncIptables.ts';
import { IpvsProxier } from '../../engine/network/rules/ipvs/IpvsProxier.ts';
import { ProxyTracker } from '../../engine/network/rules/model/ProxyTracker.ts';
import { NftablesProxier } from '../../engine/network/rules/nftables/NftablesProxier.ts';
import { transactionText } from '../../engine/network/rules/nftables/nftText.ts';
import { UserspaceProxier } from '../../engine/network/rules/userspace/UserspaceProxier.ts';
import { Prng } from '../../engine/sim/Prng.ts';
import { LOAD_CONFIG, loadService, loadSlice } from '../testing/proxyLoad.ts';
import { cpuSeconds, figure, heapMB, median, print, within } from './Figure.ts';

const SIZES = [1000, 5000, 30_000];
const ENDPOINTS = 2;
const CHANGES = 5;

/** A proxier under test. */
interface Subject {
  sync(t: ProxyTracker): void;
  /** Length of the text of the last sync, which is generated lazily. */
  text?(): number;
}

class Iptables implements Subject {
  #kernel: IptablesKernel = FRESH_KERNEL;
  #full = true;
  #last: ReturnType<typeof syncIptables> | undefined;

  sync(t: ProxyTracker): void {
    const { changed } = t.state;
    this.#last = syncIptables(
      {
        config: LOAD_CONFIG,
        family: 'IPv4',
        ports: t.ports(),
        changed: (s) => changed.has(s),
        full: this.#full,
        large: t.endpointCount() > 1000,
        cleanUp: true,
      },
      this.#kernel,
    );
    this.#kernel = applyIptables(this.#kernel, this.#last, this.#full);
    t.taken();
    this.#full = false;
  }

  text(): number {
    return this.#last ? restoreText('nat', this.#last.nat).length : 0;
  }
}

class Nftables implements Subject {
  readonly #proxier = new NftablesProxier(LOAD_CONFIG, 'IPv4');
  #last: ReturnType<NftablesProxier['sync']> | undefined;

  sync(t: ProxyTracker): void {
    this.#last = this.#proxier.sync(t, 0);
  }

  text(): number {
    return this.#last?.transactions.reduce((n, x) => n + transactionText(x, 'IPv4').length, 0) ?? 0;
  }
}

class Ipvs implements Subject {
  readonly #proxier = new IpvsProxier(LOAD_CONFIG, 'IPv4');

  sync(t: ProxyTracker): void {
    this.#proxier.sync(t);
  }
}

class Userspace implements Subject {
  readonly #proxier = new UserspaceProxier(LOAD_CONFIG, { base: 1, size: 65_535 });
  readonly #prng = new Prng(1);

  sync(t: ProxyTracker): void {
    this.#proxier.sync(t.take(), 0, (n) => this.#prng.int(n));
  }
}

const SUBJECTS: Readonly<Record<ProxyMode, () => Subject>> = {
  userspace: () => new Userspace(),
  iptables: () => new Iptables(),
  ipvs: () => new Ipvs(),
  nftables: () => new Nftables(),
};

function trackerOf(services: number): ProxyTracker {
  const t = new ProxyTracker('IPv4', 'node-1');
  for (let i = 0; i < services; i++) {
    t.setService(loadService(i));
    t.setSlice(loadSlice(i, ENDPOINTS));
  }
  return t;
}

function measure(mode: string, make: () => Subject, services: number): void {
  const what = (text: string): string => `${mode}, ${services} Services: ${text}`;
  const id = `proxy-sync-${mode}-${services}`;
  const tracker = trackerOf(services);
  tracker.ports();
  const before = heapMB();
  const subject = make();
  const full = cpuSeconds(() => subject.sync(tracker));
  const each = Array.from({ length: CHANGES }, (_, i) => {
    tracker.setSlice(loadSlice(i * 7, ENDPOINTS + 1));
    return cpuSeconds(() => subject.sync(tracker));
  });
  const heap = heapMB() - before;
  print(figure(`${id}-full`, what('CPU of the first, full sync'), full * 1000, { unit: 'ms' }));
  print(
    figure(`${id}-change`, what('CPU of a sync after one change'), median(each) * 1000, {
      unit: 'ms',
    }),
  );
  const limit = services === 30_000 ? '<= 300' : '';
  print(figure(`${id}-heap`, what('rules kept as data'), heap, { unit: 'MB', target: limit }));
  if (!subject.text) return;
  const text = cpuSeconds(() => void subject.text?.());
  print(figure(`${id}-text`, what('CPU of making the last text'), text * 1000, { unit: 'ms' }));
}

/** Checks that the models reproduce the times that they are calibrated to. */
function calibration(): void {
  for (const f of SYNC_FIGURES) {
    const kind = f.full ? 'full' : 'partial';
    const ms = syncMs(SYNC_MODELS[f.model], f.mode, f.services, f);
    const what = `${kind} sync, ${f.mode}, ${f.services} Services, times the ${f.ms} ms of ${f.by}`;
    const [low, high] = f.model === 'published' ? [0.67, 1.5] : [0.75, 1.25];
    const id = `sync-${f.model}-${f.mode}-${kind}-${f.services}`;
    within(id, what, ms / f.ms, { low: low!, high: high! });
  }
}

/** Time of a sync and memory of the rules, by mode and number of Services. */
export function proxySync(): void {
  calibration();
  for (const services of SIZES) {
    for (const mode of PROXY_MODES) measure(mode, SUBJECTS[mode], services);
  }
}
