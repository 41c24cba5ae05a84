import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { proxyConfigText } from '../../api/proxyDefaults.ts';
import type { OwnContainer } from '../../startup/OwnContainer.ts';
import { ProgramExit } from '../../startup/ProgramExit.ts';
import { readProxySettings } from './readProxySettings.ts';

interface Answer {
  readonly config?: string;
  readonly exitCode: number;
  readonly lines: readonly string[];
}

const RECORDING = join(import.meta.dirname, '../../../../e2e/recordings/addons/proxyAnswers.json');
const ANSWERS = JSON.parse(readFileSync(RECORDING, 'utf8')) as Readonly<Record<string, Answer>>;
const KUBEADM = proxyConfigText('10.244.0.0/16').replace(/kubeconfig: .*/, 'kubeconfig: ""');

function start(config: string | undefined, args: readonly string[] = [], env = {}) {
  const lines: string[] = [];
  const log = (line: string): void => void lines.push(line.replace(/^([IE])\d{4} \S+ +1 /, '$1 '));
  const container = {
    argv: ['kube-proxy', ...(config === undefined ? [] : ['--config=/c']), ...args],
    env,
    read: (path: string) => (path === '/c' ? config : undefined),
    log,
    notModelled: (feature: string) => log(`not modelled: ${feature}`),
  } as unknown as OwnContainer;
  try {
    return { settings: readProxySettings(container, 'worker-1', 0), lines };
  } catch (error) {
    if (!(error instanceof ProgramExit)) throw error;
    log(error.message);
    return { exit: error, lines };
  }
}

describe('the start of kube-proxy', () => {
  it.each(Object.entries(ANSWERS))('[PX19] %s', (fault, real) => {
    const { exit, lines } = real.config ? start(real.config) : start(undefined, [fault]);
    // With a usable configuration the recorded program has ended for the lack of a cluster.
    const isUsable = real.lines.at(-1)!.includes('in-cluster configuration');
    expect(exit?.code).toBe(isUsable ? undefined : real.exitCode);
    expect(lines).toEqual([isUsable ? real.lines[0] : real.lines.at(-1)]);
  });

  it('[PX19] records the line of a wrong value', () => {
    const { failure } = start(KUBEADM.replace('mode: ""', 'mode: lvs')).exit!;
    expect(failure).toMatchObject({ setting: 'mode', value: 'lvs', source: { file: '/c' } });
    expect(KUBEADM.split('\n')[failure!.source!.line! - 1]).toBe('mode: ""');
  });

  it('[PX20] takes its settings from the file, and from flags only without one', () => {
    expect(start(KUBEADM, ['--proxy-mode=ipvs']).settings?.file.mode).toBe('iptables');
    expect(start(undefined, ['--proxy-mode=ipvs']).settings?.file.mode).toBe('ipvs');
  });

  it('[PX26] assumes up to 10,000 further Services and logs that, or names an invalid number', () => {
    const assuming = (count: string) => start(KUBEADM, [], { KUBARIUM_ASSUMED_SERVICES: count });
    expect(assuming('10000')).toMatchObject({
      settings: { assumedServices: 10_000 },
      lines: [expect.stringContaining('10000 more Services')],
    });
    for (const count of ['10001', '-1', '1.5', '1e3', 'many']) {
      const { settings, lines } = assuming(count);
      expect(settings).not.toHaveProperty('assumedServices');
      expect(lines).toEqual([expect.stringMatching(/^not modelled: a KUBARIUM_ASSUMED/)]);
    }
  });

  it('[PX20] names the settings that have no effect', () => {
    expect(start(KUBEADM).lines).toEqual([]);
    const config = KUBEADM.replace('strictARP: false', 'strictARP: true');
    expect(start(config, ['-v=4', '--hostname-override=other']).lines).toEqual([
      'not modelled: --v=4',
      "not modelled: ipvs.strictARP: true, a hostname other than the node's (other)",
    ]);
  });
});
