import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { TerminalLab } from '../../tooling/testing/TerminalLab.ts';

const HELPERS = readFileSync(
  join(import.meta.dirname, '../../../e2e/recordings/controlplane/helpers.sh'),
  'utf8',
);
const [API, MANAGER, SCHEDULER] = [
  'kube-apiserver',
  'kube-controller-manager',
  'kube-scheduler',
] as const;

/** Runs a script with `flag`, `drop` and `config` on the manifest of a program. */
function edit(lab: TerminalLab, program: string, script: string, node = 'cp-1'): Promise<string> {
  const manifest = `M=/etc/kubernetes/manifests/${program}.yaml`;
  return lab.run(`ssh ${node} <<'END'\n${manifest}\n${HELPERS}${script}\nEND`);
}

async function edited(program: string, script: string, seconds = 4): Promise<TerminalLab> {
  const lab = new TerminalLab();
  await edit(lab, program, script);
  await lab.run(`sleep ${seconds}`);
  return lab;
}

const log = (lab: TerminalLab, program: string, options = ''): Promise<string> =>
  lab.run(`kubectl -n kube-system logs ${program}-cp-1 ${options}`);

const status = (lab: TerminalLab, program: string, node = 'cp-1'): Promise<string> =>
  lab.run(`kubectl -n kube-system get pod ${program}-${node} --no-headers`);

describe('the settings of kube-apiserver', () => {
  it('[SU5] --service-node-port-range, admission plugins and default tolerations', async () => {
    const lab = await edited(
      API,
      `flag service-node-port-range 20000-20100; flag default-not-ready-toleration-seconds 7
       flag disable-admission-plugins ServiceAccount,ResourceQuota,LimitRanger`,
    );
    expect(await lab.run('kubectl create service nodeport a --tcp=80 --node-port=30080')).toContain(
      'The range of valid ports is 20000-20100',
    );
    await lab.run(
      'kubectl create service nodeport b --tcp=80; kubectl create quota q --hard=pods=0',
    );
    expect(await lab.run('kubectl get service b')).toMatch(/80:20[01]\d\d\/TCP/);
    const fields = '{.spec.serviceAccountName}:{.spec.tolerations[*].tolerationSeconds}';
    expect(await lab.run(`sleep 2; kubectl run p --image=nginx -o jsonpath='${fields}'`)).toBe(
      ':7 300',
    );
  });

  it('[SU5] --enable-admission-plugins turns on plugins that are off by default', async () => {
    const plugins =
      'AlwaysPullImages,NamespaceAutoProvision,NamespaceExists,DenyServiceExternalIPs,ExtendedResourceToleration,LimitPodHardAntiAffinityTopology';
    const lab = await edited(API, `flag enable-admission-plugins ${plugins}`, 40);
    const pod = (name: string, spec: object, options = ''): Promise<string> =>
      lab.run(
        `kubectl run ${name} --image=nginx:1.27 --overrides='${JSON.stringify({ spec })}' ${options}`,
      );
    const resources = { limits: { 'example.com/gpu': 1 } };
    const containers = [{ name: 'a', image: 'nginx:1.27', resources }];
    const fields = '{.spec.containers[0].imagePullPolicy} {.spec.tolerations[2].key}';
    expect(await pod('a', { containers }, `-n blue -o jsonpath='${fields}'`)).toBe(
      'Always example.com/gpu',
    );
    expect(await lab.run('kubectl get namespace blue')).toContain('Active');
    expect(await pod('b', {}, '-n red --dry-run=server')).toContain('namespaces "red" not found');
    const terms = [{ topologyKey: 'zone' }];
    const podAntiAffinity = { requiredDuringSchedulingIgnoredDuringExecution: terms };
    expect(await pod('c', { affinity: { podAntiAffinity } })).toContain('has TopologyKey zone');
    expect(
      await lab.run('kubectl -n blue expose pod a --port=80 --external-ip=192.0.2.1'),
    ).toContain('Use of external IPs is denied');
    expect(await lab.run('kubectl -n blue expose pod a --port=80')).toContain('exposed');
  });

  it('[SU5] --secure-port moves it away from its clients', async () => {
    const lab = await edited(API, 'flag secure-port 6444');
    expect(await lab.run('kubectl get nodes')).toContain('refused');
    expect(await lab.run('ssh cp-1 curl -sk https://10.0.0.11:6444/livez')).toBe('ok');
  });

  it('[SU5] --authorization-mode decides who may, and without anonymous requests its probes fail', async () => {
    const lab = await edited(API, 'flag authorization-mode AlwaysAllow', 13);
    expect(await lab.run('kubectl auth can-i delete pods --as=jane')).toBe('yes\n');
    expect(lab.failures().find((f) => f.program === API)?.log).toContain('statuscode: 401');
    await edit(lab, API, 'flag authorization-mode RBAC; flag anonymous-auth false');
    expect(
      await lab.run('sleep 4; kubectl get nodes --as=system:node:cp-1 --as-group=system:nodes'),
    ).toContain('Forbidden');
    expect(await lab.run('ssh cp-1 curl -sk https://10.0.0.11:6443/livez')).toContain(
      'Unauthorized',
    );
  });

  it('[SU5] each instance has its own --etcd-servers, and moves on to the next one', async () => {
    const lab = new TerminalLab(3, 0);
    await edit(lab, API, 'flag etcd-servers https://10.0.0.12:2379,https://10.0.0.13:2379');
    const { cluster } = lab.driver.run;
    const stores = () => cluster.apiServers.map((s) => s.isBackend && s.apiServer.state.storeAt);
    await lab.run('sleep 3');
    expect(stores()).toEqual(['cp-2', 'cp-2', 'cp-3']);
    cluster.command({ do: 'fault', fault: { kind: 'stop', target: 'cp-2', how: 'power' } });
    await lab.run('sleep 15');
    expect(stores()).toEqual(['cp-3', false, 'cp-3']);
  });

  it("[SU2] names what has no effect at once, and is silent about kubeadm's flags", async () => {
    const lab = new TerminalLab();
    const script =
      'flag audit-log-maxage 7; flag enable-admission-plugins NodeRestriction,EventRateLimit';
    const said = await edit(lab, API, script);
    const notes = [
      'not modelled: --audit-log-maxage=7',
      'not modelled: the admission plugin EventRateLimit',
    ];
    expect(said).toBe(notes.map((note) => `${API}: ${note}\n`).join(''));
    const described = await lab.run(`sleep 25; kubectl -n kube-system describe pod ${API}-cp-1`);
    for (const note of notes) expect(described).toContain(note);
    for (const program of [MANAGER, SCHEDULER])
      expect(await edit(lab, program, 'flag v 0')).toBe('');
  });
});

describe('the settings of kube-controller-manager and kube-scheduler', () => {
  it('[SU5] --controllers, --node-monitor-grace-period and --leader-elect=false', async () => {
    const script =
      "flag controllers '*,-replicaset'; flag node-monitor-grace-period 12s; flag leader-elect false";
    const lab = await edited(MANAGER, script);
    await lab.run(
      'kubectl create deployment web --image=nginx; ssh worker-1 systemctl stop kubelet; sleep 20',
    );
    expect(await lab.run('kubectl get replicasets,pods -o name')).toMatch(/^replicaset\S+\n$/);
    expect(await lab.run('kubectl get node worker-1')).toContain('NotReady');
    expect(await log(lab, MANAGER)).not.toContain('lease');
  });

  it('[SU5] --config brings profiles, and the flags set the Lease', async () => {
    const file =
      'clientConnection: {kubeconfig: /etc/kubernetes/scheduler.conf}\\nprofiles: [{schedulerName: mine}]';
    const lab = await edited(
      SCHEDULER,
      `config '${file}'; flag leader-elect-lease-duration 40s`,
      8,
    );
    await lab.run(
      `kubectl run a --image=nginx; kubectl run b --image=nginx --overrides='{"spec":{"schedulerName":"mine"}}'`,
    );
    const nodes = await lab.run(
      "sleep 1; kubectl get pods -o jsonpath='{.items[*].spec.nodeName}'",
    );
    expect(nodes).toMatch(/^worker-\d$/);
    expect(await lab.run('kubectl get pod a')).toContain('Pending');
    expect(await lab.run('kubectl -n kube-system get lease kube-scheduler -o yaml')).toContain(
      'leaseDurationSeconds: 40',
    );
  });
});

describe('what the control plane depends on', () => {
  it('[SU6] without etcd the API server fails its probes and is restarted, and the leaders end', async () => {
    const lab = new TerminalLab();
    await lab.run('ssh cp-1 mv /etc/kubernetes/manifests/etcd.yaml /root; sleep 5');
    expect(await lab.run('ssh cp-1 curl -sk https://10.0.0.11:6443/readyz')).toContain(
      '[-]etcd failed',
    );
    const ends = `ssh cp-1 'for c in $(crictl ps -a -q --state exited --name kube-); do crictl logs --tail 1 $c; done'`;
    const last = await lab.run(`sleep 115; ${ends}`);
    expect(last).toContain('error creating storage factory: context deadline exceeded');
    expect(last).toContain('"Leaderelection lost"');
    expect(last).toContain('"leaderelection lost/stopped"');
    await lab.run('ssh cp-1 mv /root/etcd.yaml /etc/kubernetes/manifests; sleep 70');
    expect(await status(lab, API)).toMatch(/1\/1 +Running +2 /);
    expect(await status(lab, SCHEDULER)).toMatch(/1\/1 +Running +1 /);
    expect(await log(lab, SCHEDULER, '--previous')).toContain('Failed to renew lease');
    expect(lab.failures()).toEqual([]);
  });

  it('[SU7] a scheduler and a controller without rights do nothing until an API server restores them', async () => {
    const lab = new TerminalLab();
    await lab.run(`kubectl delete clusterrolebinding system:kube-scheduler
      kubectl patch clusterrolebinding system:controller:job-controller -p '{"subjects":[]}'
      kubectl run q --image=nginx; kubectl create job j --image=nginx; sleep 5`);
    expect(await lab.run('kubectl get pods --no-headers')).toMatch(/^q +0\/1 +Pending.*\n$/);
    expect(await log(lab, SCHEDULER)).toContain('cannot create resource \\"pods/binding\\"');
    expect(await log(lab, MANAGER)).toContain('job-controller\\" cannot create');
    expect(lab.failures().map((f) => f.kind)).toEqual(['rights', 'rights']);
    await lab.run(`ssh cp-1 'crictl stop $(crictl ps -q --name ${API})'; sleep 40`);
    expect(await lab.run('kubectl get pods --no-headers')).toMatch(/^j-.*Running.*\nq .*Running/);
  });
});

describe('the manifests', () => {
  it('[SU8] a comment restarts nothing, a backup in the folder hides its original, and a failure has its line', async () => {
    const lab = await edited(SCHEDULER, 'echo "# note" >> $M; cp $M $M.bak; flag no-such-flag 1');
    expect(await status(lab, SCHEDULER)).toMatch(/1\/1 +Running +0 /);
    await edit(lab, SCHEDULER, 'rm $M.bak');
    expect(await lab.run(`sleep 15; kubectl -n kube-system get pod ${SCHEDULER}-cp-1`)).toMatch(
      /0\/1 +CrashLoopBackOff +2 /,
    );
    const { source, setting, exitCode } = lab.failures()[0]!;
    expect([setting, exitCode]).toEqual(['--no-such-flag', 1]);
    expect(await lab.run(`ssh cp-1 sed -n ${source!.line}p ${source!.file}`)).toContain(setting);
  });
});
