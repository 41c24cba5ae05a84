import { expect, it } from 'vitest';
import { bootDriver } from '../../clients/library/bootDriver.ts';
import { createShell, withTimeout } from '../../clients/library/createShell.ts';
import { TerminalLab } from '../../tooling/testing/TerminalLab.ts';

it.each([
  ['ipvs', 'NotReady'],
  ['iptables', 'Ready'],
] as const)(
  "in %s mode, a Service with the API's address leaves nodes %s",
  async (mode, status) => {
    const driver = bootDriver({ controlPlanes: 1, nodes: 1 });
    driver.command({ do: 'proxyMode', mode });
    let output = '';
    const add = (text: string): void => void (output += text);
    const io = { out: add, err: add, clear: () => undefined };
    const show = 'sleep 70; k get node worker-1';
    const line = `k run web --image=nginx; k expose pod web --port=80 --external-ip=10.0.0.10; ${show}; k delete svc web; ${show}`;
    await withTimeout(driver, 600e6, io, (signal) => createShell(driver).run(line, io, signal));
    expect(output.match(/\w*Ready/g)).toEqual([status, 'Ready']);
  },
);

it.each([
  ['10.0.0.10', ['Ready', 'NotReady']],
  ['10.0.0.11', ['NotReady', 'Ready']],
])(
  'in ipvs mode, a Service with %s cuts off only the kubelets that call it',
  async (ip, expected) => {
    const lab = new TerminalLab();
    lab.driver.command({ do: 'proxyMode', mode: 'ipvs' });
    await lab.run(
      "ssh worker-1 'sed -i s/10.0.0.10/10.0.0.11/ /etc/kubernetes/kubelet.conf; systemctl restart kubelet'",
    );
    await lab.run(
      `k run web --image=nginx; k expose pod web --port=80 --external-ip=${ip}; sleep 70`,
    );
    expect((await lab.run('k get node worker-1 worker-2')).match(/\w*Ready/g)).toEqual(expected);
  },
);
