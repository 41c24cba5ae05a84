import type { ProxyCase, ProxyStep } from '../../../../src/tooling/testing/golden/ProxyReplay.ts';
import { modesOf } from '../../../../src/tooling/testing/golden/ProxyReplay.ts';
import { askProgram } from '../common/askProgram.ts';
import { programPath } from '../common/programs.ts';
import { recordExactly } from '../common/recordExactly.ts';
import type { Recorder } from '../Recorder.ts';

/** Each run loads its rules into a network namespace of its own. */
const run = (mode: string, input: unknown): unknown =>
  askProgram(['unshare', '--net', programPath('proxy-rules'), mode], input);

function inputOf(step: ProxyStep): ProxyStep {
  const { iptables: _a, nftables: _b, ipvs: _c, healthCheckNodePorts: _d, ...input } = step;
  return input;
}

function ask(name: string, stored: unknown): unknown {
  if (name === 'scale') return run('scale', {});
  const c = stored as ProxyCase;
  const steps = c.steps.map(inputOf);
  const answers = modesOf(c).map((mode) => run(mode, { ...c, steps }) as readonly ProxyStep[]);
  return {
    ...c,
    steps: steps.map((step, i) => Object.assign({}, step, ...answers.map((a) => a[i]), step)),
  };
}

function hasAnswer(stored: unknown): boolean {
  if (Array.isArray(stored)) return stored.length > 0;
  const c = stored as ProxyCase;
  return modesOf(c).some((mode) => c.steps[0]?.[mode] !== undefined);
}

/** Lets kube-proxy's proxiers write a case's rules into the kernel. It needs `iptables`, `nft` and `ipset`. */
export const PROXY_RECORDER: Recorder = {
  programs: ['proxy-rules'],
  // These two are computed from the other cases.
  records: (name) => name !== 'names' && name !== 'outcomes',
  record: (recording) => recordExactly({ ask, hasAnswer }, recording),
};
