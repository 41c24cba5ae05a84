import { expect, it } from 'vitest';
import { LAB_CONFIG } from '../../tooling/bench/labNode.ts';
import { PROXY_MODES } from '../api/ProxyMode.ts';
import { syncMs } from '../network/latency/syncCosts.ts';
import { SYNC_FIGURES } from '../network/latency/syncFigures.ts';
import { SYNC_MODELS } from '../network/latency/syncModels.ts';
import { mapEntries } from './mapEntries.ts';
import { modeSyncs, writtenOver } from './modeSyncs.ts';

it.each(PROXY_MODES)(
  '[LB6] %s: what is written over many Services is told without writing it',
  (mode) => {
    for (const full of [true, false]) {
      const { lines, calls } = writtenOver(LAB_CONFIG, mode, full, 31);
      const [a, b] = [29, 30].map((n) => writtenOver(LAB_CONFIG, mode, full, n));
      expect([lines, calls]).toEqual([2 * b!.lines - a!.lines, 2 * b!.calls - a!.calls]);
    }
  },
);

it('[LB6] one Service more is a line for each Service in iptables, and as many as ever in nftables', () => {
  const more = (mode: 'iptables' | 'nftables', n: number): number =>
    writtenOver(LAB_CONFIG, mode, false, n).lines;
  expect(more('iptables', 10_000) - more('iptables', 5000)).toBe(5000);
  expect(more('nftables', 10_000)).toBe(more('nftables', 1));
});

it('[LB6] [LB7] the eBPF agent writes only the entries of a new Service, at 50,000 Services a second', () => {
  expect(writtenOver(LAB_CONFIG, 'ebpf', true, 40).calls).toBe(mapEntries(40));
  expect(modeSyncs('measured', 10_000, LAB_CONFIG).filter((r) => r.mode === 'ebpf')).toMatchObject([
    { full: true, calls: 70_000, ms: expect.closeTo(200) },
    { full: false, calls: 7, ms: expect.closeTo(0.02) },
  ]);
});

it('[LB7] the model reproduces the sync times that it is calibrated to', () => {
  const ratios = SYNC_FIGURES.map((f) => {
    const ms = syncMs(SYNC_MODELS[f.model], f.mode, f.services, { full: f.full, runs: f.runs });
    return { ...f, ratio: ms / f.ms, near: f.model === 'published' ? 1.5 : 1.25 };
  });
  expect(ratios.filter((r) => r.ratio > r.near || r.ratio < 1 / r.near)).toEqual([]);
});

it('[LB7] a row has the time of the chosen constants, and names their basis', () => {
  const rows = modeSyncs('published', 10_000, LAB_CONFIG);
  expect(rows.find((r) => r.mode === 'iptables' && r.full)).toMatchObject({
    ms: expect.closeTo(40_123),
    basis: 'published',
  });
});
