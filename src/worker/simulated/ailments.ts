import type { Cluster } from '../../engine/Cluster.ts';
import { PROGRAMS } from '../../engine/kubelet/controlPlane/manifests.ts';
import type { KubeletActor } from '../../engine/kubelet/KubeletActor.ts';
import { systemdOf } from '../../engine/machine/systemd/startProcesses.ts';
import type { Containerd } from '../../engine/runtime/Containerd.ts';
import type { ProgramFailure } from '../../engine/startup/ProgramFailure.ts';
import { lineOf } from '../../engine/startup/ProgramFailure.ts';
import type { Symptom } from '../../protocol/rows.ts';

/** The programs of a machine that keep its record. */
export interface Site {
  readonly machine: string;
  readonly kubelet: KubeletActor;
  readonly runtime: Containerd;
}

/** A program of the cluster that does not do its work. */
export interface Ailment {
  /** `cp-1/etcd` */
  readonly id: string;
  readonly program: string;
  readonly site: Site;
  /** Is undefined for a program that was stopped or has no manifest. */
  readonly failure: ProgramFailure | undefined;
  readonly symptom: Symptom;
  /** µs. */
  readonly since: number;
}

const NO_WAIT = { from: 0, until: 0 };
const LOCAL_ETCD = 'https://127.0.0.1:2379';
const UNITS = ['containerd', 'kubelet'] as const;

/** Returns the wait before the next start of a program that has ended. */
function backOff(
  { machine, kubelet, runtime }: Site,
  { program, pod }: ProgramFailure,
): Pick<Symptom, 'from' | 'until'> {
  if (pod === undefined) {
    const run = systemdOf(kubelet.sim, machine)?.state.runs[program as (typeof UNITS)[number]];
    return run?.retryAt ? { from: run.since, until: run.retryAt } : NO_WAIT;
  }
  const from = runtime.statics.runOf(program)?.containers[0]?.end?.at;
  if (from !== undefined)
    return { from, until: from + (kubelet.statics.state.backOffs.get(program)?.us ?? 0) };
  const uid = runtime.state.pods.keys().find((key) => runtime.pod(key).key === pod);
  return uid === undefined ? NO_WAIT : kubelet.kubelet.backOffs(uid).restart;
}

function symptomOf(site: Site, failure: ProgramFailure): Symptom {
  const { program, exitCode } = failure;
  if (site.kubelet.sim.find(`${site.machine}/${program}`)?.up && exitCode === undefined) {
    const lacksRuntime = program === 'kubelet' && !site.runtime.socket.isOpen;
    return { kind: lacksRuntime ? 'noRuntime' : 'crippled', ...NO_WAIT };
  }
  const wait = backOff(site, failure);
  if (exitCode === undefined && wait.until === 0) return { kind: 'notStarted', ...NO_WAIT };
  return { kind: 'crashing', ...wait };
}

/** Returns whether a record only reports that the Pod network has not come to the machine yet. */
function awaitsNetwork({ machine, kubelet, runtime }: Site, failure: ProgramFailure): boolean {
  if (!failure.log.includes('network not ready')) return false;
  return runtime.networkReady || !kubelet.sim.find(`${machine}/overlay-cni`)?.up;
}

/** Returns a record for an etcd that works, but no longer listens where kubeadm's API server dials. */
function unreachedEtcd(c: Cluster, { machine, runtime }: Site): readonly ProgramFailure[] {
  const run = runtime.statics.runOf('etcd');
  const etcd = run && c.etcds.find((e) => e.machine === machine);
  if (!run || !etcd?.up || runtime.failures.get(run.spec.key)) return [];
  const { clientUrls } = etcd.etcd.state.settings;
  const dials = runtime.statics.runOf('kube-apiserver')?.spec.argv;
  if (clientUrls.includes(LOCAL_ETCD) || !dials?.includes(`--etcd-servers=${LOCAL_ETCD}`))
    return [];
  const { file, key: pod } = run.spec;
  const setting = '--listen-client-urls';
  const line = lineOf(runtime.files.host.text(file) ?? '', setting);
  const source = { file, ...(line && { line }) };
  const cause = { kind: 'address', log: '', setting, value: clientUrls[0] ?? '', source } as const;
  return [{ ...cause, program: 'etcd', machine, pod, since: run.createdAt }];
}

function ailmentsOn(c: Cluster, site: Site): readonly Ailment[] {
  const { machine, runtime, kubelet } = site;
  const failures = [
    ...runtime.failures.list().filter((f) => !awaitsNetwork(site, f)),
    ...unreachedEtcd(c, site),
  ];
  const found = failures.map((failure): Ailment => {
    const { program, since } = failure;
    const symptom = symptomOf(site, failure);
    return { id: `${machine}/${program}`, program, site, failure, symptom, since };
  });
  const addAbsent = (program: string, since: number): void => {
    if (failures.some((f) => f.program === program)) return;
    const symptom = { kind: 'notStarted', ...NO_WAIT } as const;
    found.push({ id: `${machine}/${program}`, program, site, failure: undefined, symptom, since });
  };
  const isUp = { kubelet: kubelet.up, containerd: runtime.socket.isOpen };
  for (const unit of UNITS) {
    if (!isUp[unit]) addAbsent(unit, systemdOf(c.sim, machine)?.state.runs[unit]?.since ?? 0);
  }
  if (runtime.statics.isManaged && kubelet.up && c.isControlPlane(machine)) {
    for (const program of PROGRAMS) if (!runtime.statics.runOf(program)) addAbsent(program, 0);
  }
  return found;
}

/** Returns the ailments of the machines that run and have joined, except where kubeadm is at work. */
export function ailmentsOf(c: Cluster): readonly Ailment[] {
  const { kubelets, runtimes, kernels, kubeadm } = c;
  return kubelets.flatMap((kubelet, i) => {
    const { machine } = kubelet;
    if (!kernels[i]!.up) return [];
    const found = ailmentsOn(c, { machine, kubelet, runtime: runtimes[i]!.containerd });
    if (found.length === 0 || kubeadm.on(machine)?.running) return [];
    return kubeadm.roleOf(machine) === 'prepared' ? [] : found;
  });
}
