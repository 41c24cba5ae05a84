import { describe, expect, it } from 'vitest';
import type { ClusterCommand } from '../../../engine/api/ClusterCommand.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import { bootDriver } from '../../../clients/library/bootDriver.ts';
import { createShell } from '../../../clients/library/createShell.ts';
import { lastChange } from '../../run/lastChange.ts';
import { Observer } from '../../Observer.ts';
import { QUESTIONS } from '../../questions.ts';
import { Run } from '../../run/Run.ts';
import { ailmentsOf } from '../../simulated/ailments.ts';
import { clusterProblems } from './clusterProblems.ts';
import { componentFindings } from './componentFindings.ts';
import { proxyFindings } from './proxyFindings.ts';

const MANIFESTS = '/etc/kubernetes/manifests';
const JOIN = '$(ssh cp-1 kubeadm token create --print-join-command --certificate-key $key)';
const KEY = 'key=$(ssh cp-1 kubeadm init phase upload-certs --upload-certs | tail -1)';

function open(options: Parameters<typeof bootDriver>[0]) {
  const driver = bootDriver(options);
  const shell = createShell(driver);
  const { run } = driver;
  const io = { out: () => undefined, err: () => undefined, clear: () => undefined };
  const type = async (...lines: string[]) => {
    for (const line of lines)
      expect(await shell.run(`${line}\n`, io, new AbortController().signal), line).toBe(0);
  };
  const symptoms = () =>
    new Observer(run.cluster)
      .base()
      .components.flatMap((c) => (c.symptom ? `${c.id} ${c.symptom.kind}` : []));
  return { run, type, symptoms, problems: () => QUESTIONS.plainProblems(run) };
}

/** Collects the problems of components that any half second of a run has. */
function watchAlarms(run: Run): ReadonlySet<string> {
  const alarms = new Set<string>();
  const step = run.step.bind(run);
  let next = 0;
  run.step = (until) => {
    const { cluster } = run;
    if (cluster.sim.now >= next) {
      next = cluster.sim.now + SECOND / 2;
      const found = [...componentFindings(cluster, ailmentsOf(cluster)), ...proxyFindings(cluster)];
      for (const f of found) alarms.add(f.says.en);
    }
    return step(until);
  };
  return alarms;
}

describe('the problems of components', () => {
  it('name etcd alone, while all that needs it shows a symptom', async () => {
    const { type, symptoms, problems } = open({ controlPlanes: 1, nodes: 2 });
    await type(`ssh cp-1 sed -i s/--data-dir/--datadir/ ${MANIFESTS}/etcd.yaml`, 'sleep 130');
    expect(problems()).toMatchObject([
      {
        id: 'component-fails',
        component: 'cp-1/etcd',
        sentence: 'etcd on cp-1 keeps exiting. --datadir is not a valid setting.',
        source: { file: `${MANIFESTS}/etcd.yaml`, text: '- --datadir=/var/lib/etcd' },
      },
    ]);
    expect(symptoms().map((s) => s.split(/[/ ]/)[1])).toEqual([
      'etcd',
      'kube-apiserver',
      'kube-scheduler',
      'kube-controller-manager',
    ]);
  });

  it('say when a mended file has not been read', async () => {
    const { type, symptoms, problems } = open({ controlPlanes: 1, nodes: 2 });
    const edit = (script: string) => `ssh worker-1 sed -i ${script} /etc/kubernetes/kubelet.conf`;
    await type(edit('s/6443/6553/'), 'ssh worker-1 systemctl restart kubelet', 'sleep 2');
    expect(symptoms()).toEqual(['worker-1/kubelet crippled']);
    await type(edit('s/6553/6443/'));
    expect(problems()[0]?.sentence).toContain('still has its old settings');
  });

  it('tell one broken instance of three from a lost majority', async () => {
    const { run, type, problems } = open({ controlPlanes: 3, nodes: 2 });
    await type(`ssh cp-1 mv ${MANIFESTS}/kube-scheduler.yaml /root`, 'sleep 2');
    expect(problems()[0]?.sentence).toContain('Another control plane node is handling its work.');
    for (const target of ['cp-2', 'cp-3'])
      run.command({ do: 'fault', fault: { kind: 'stop', target } });
    await type('sleep 30');
    expect(problems().map((p) => p.id)).toEqual(['etcd-no-majority', 'manifest-missing']);
  });

  it('say which node lacks kube-proxy or the eBPF agent, and their buttons mend it', async () => {
    const { run, type, problems } = open({ controlPlanes: 1, nodes: 2 });
    const sentences = () => problems().map(({ id, sentence }) => `${id}: ${sentence}`);
    const press = async (wait = 15) => {
      const { remedy } = clusterProblems(run.cluster)[0]!;
      await type(remedy.do === 'type' ? remedy.line : 'false', `sleep ${wait}`);
    };
    const system = 'kubectl -n kube-system';
    const removeProxy = [`${system} delete daemonset kube-proxy`, 'sleep 5'];
    await type(...removeProxy);
    expect(sentences()).toEqual([
      expect.stringMatching(/^service-proxy-stale: kube-proxy is gone from 3 nodes/),
    ]);
    await press();
    expect(sentences()).toEqual([]);

    const clear = "'iptables-save | grep -v KUBE | iptables-restore'";
    await type(...removeProxy, `for n in cp-1 worker-1 worker-2; do ssh $n ${clear}; done`);
    await type(`${system} delete pod -l k8s-app=kube-dns`, 'minikube addons enable metrics-server');
    await type('sleep 60');
    expect(sentences()).toEqual([
      expect.stringMatching(/^service-proxy-missing: Neither kube-proxy nor .* on 3 nodes/),
    ]);
    await type(
      "ssh cp-1 cat /opt/ebpf-agent.yaml | grep -v 'name: KUB\\|value:' | kubectl apply -f -",
    );
    for (const wait of [10, 60]) {
      await type(`sleep ${wait}`);
      expect(sentences()).toEqual([
        expect.stringMatching(/^component-fails: ebpf-agent on 3 nodes .* KUBERNETES_SERVICE_HOST/),
      ]);
    }
    await press(240);
    expect(sentences()).toEqual([]);

    const elsewhere = '{"spec":{"template":{"spec":{"nodeSelector":{"a":"b"}}}}}';
    await type('kubectl label node cp-1 worker-1 a=b');
    await type(`${system} patch daemonset ebpf-agent -p '${elsewhere}'`, 'sleep 15');
    expect(clusterProblems(run.cluster)).toMatchObject([
      {
        says: { en: expect.stringContaining('The eBPF agent is gone from worker-2.') },
        remedy: { do: 'inspect', object: 'DaemonSet/kube-system/ebpf-agent' },
      },
    ]);
  });

  it('raise no alarm during init, joins, a reset and a reboot', async () => {
    const { run, type, problems } = open({ scenario: 'bare' });
    const alarms = watchAlarms(run);
    await type('sleep 15', 'ssh cp-1 kubeadm init --control-plane-endpoint 10.0.0.10:6443');
    await type('sleep 25');
    expect(problems()).toEqual([]);
    await type('ssh cp-1 cat /root/pod-network.yaml | kubectl apply -f -', KEY);
    await type(`ssh worker-1 ${JOIN}`, `key=; ssh worker-2 ${JOIN.replace(/ --cert.*/, ')')}`);
    await type('sleep 25', 'ssh worker-2 kubeadm reset -f');
    run.command({ do: 'fault', fault: { kind: 'restart', target: 'cp-1' } });
    await type('sleep 30');
    expect([...alarms]).toEqual([]);
  });

  it('raise no alarm during an upgrade', async () => {
    const { run, type } = open({ scenario: 'old' });
    const alarms = watchAlarms(run);
    const steps = [
      'sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list',
      'apt-mark unhold kubeadm kubelet; apt-get update; apt-get install -y kubeadm',
      'kubeadm upgrade apply -y v1.36.3',
      'apt-get install -y kubelet; systemctl daemon-reload; systemctl restart kubelet',
    ];
    await type(...steps.map((step) => `ssh cp-1 '${step}'`), 'sleep 20');
    expect([...alarms]).toEqual([]);
  });
});

it('a puzzle is one step of Undo, is replayed, and is mended only by its repair', async () => {
  const { run, type } = open({ controlPlanes: 1, nodes: 2 });
  const mark = (step: Extract<ClusterCommand, { do: 'break' }>['step']) =>
    run.command({ do: 'break', step, fault: 'scheduler-probe-port', machine: 'cp-1' });
  const edit = (script: string) => `ssh cp-1 sed -i ${script} ${MANIFESTS}/kube-scheduler.yaml`;
  await type('sleep 1');
  const begun = run.cluster.sim.now;
  mark('puzzle');
  await type(edit('s/10259/10251/'), 'sleep 2', 'ssh cp-1 systemctl restart kubelet');
  mark('end');
  expect(lastChange(run)).toBe(begun);

  await type("ssh cp-1 'crictl stop $(crictl ps -q --name kube-scheduler)'");
  for (const wait of [5, 5, 5]) {
    await type(`sleep ${wait}`);
    expect(QUESTIONS.puzzle(run)?.state).toBe('open');
  }
  await type(edit('s/10251/10259/'), 'sleep 15');
  expect(QUESTIONS.puzzle(run)?.state).toBe('mended');
  mark('solved');

  const again = new Run(run.cluster.config);
  again.repeat(run.commands, run.moment());
  again.goTo(run.moment(), () => false);
  expect(again.cluster.sim.hash()).toBe(run.cluster.sim.hash());
  expect(QUESTIONS.puzzle(again)?.state).toBe('solved');
  run.seek(begun - 1, undefined);
  expect(QUESTIONS.puzzle(run)).toBeNull();
});
