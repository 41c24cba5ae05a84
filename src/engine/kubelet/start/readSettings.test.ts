import { describe, expect, it } from 'vitest';
import { workerMachine } from '../../api/machines.ts';
import { KUBELET_CONFIG, KUBELET_KUBECONFIG } from '../../api/nodePaths.ts';
import { installedFiles } from '../../bootstrap/files/installedFiles.ts';
import { commandLine } from '../../machine/systemd/commandLine.ts';
import { parseUnit, unitFiles } from '../../machine/systemd/unitFiles.ts';
import { Disk } from '../../runtime/files/Disk.ts';
import { FileTree } from '../../runtime/files/FileTree.ts';
import { HostFiles } from '../../runtime/files/HostFiles.ts';
import { fileNode } from '../../shell/fileNodes.ts';
import { PMap } from '../../sim/PMap.ts';
import { ProgramExit } from '../../startup/ProgramExit.ts';
import { installedSettings } from './KubeletSettings.ts';
import { readSettings } from './readSettings.ts';
import { Startup } from './Startup.ts';
import { YEAR_US } from '../../api/certificates/placeholders.ts';

const [machine, version] = [workerMachine(0), 'v1.36.3'];
const FILES = installedFiles({ machine, role: 'worker', version, at: 0, pods: [] });
const DEFAULTS = '/etc/default/kubelet';

/** Starts a kubelet whose file has one replacement. Returns its settings, or the cause of its exit. */
function start(path: string, from: string | RegExp, to: string) {
  const tree = new FileTree({ ...FILES, [path]: fileNode(FILES[path]!.text.replace(from, to)) });
  const ignore = (): void => undefined;
  const host = new HostFiles(new Disk(new PMap()), () => tree, ignore);
  const command = commandLine(parseUnit('kubelet', unitFiles(host, 'kubelet')), host);
  if (!('argv' in command)) throw new Error('an environment file is missing');
  try {
    const startup = new Startup({ ...command, version, log: ignore, notModelled: ignore }, host, 0);
    return readSettings(startup, { machine, version, find: () => undefined, isRuntimeUp: true });
  } catch (error) {
    if (error instanceof ProgramExit) return error.failure;
    throw error;
  }
}

const exit = (log: string, file: string, line: number) => ({
  log: expect.stringContaining(log.replaceAll('"', '\\"')),
  source: { file, line },
});

describe("the kubelet's start", () => {
  it('[KU82] reads from the installed files what a boot assumes', () => {
    expect(start(KUBELET_CONFIG, '', '')).toEqual({
      ...installedSettings(machine, version),
      skipsVerification: false,
      certificate: {
        file: '/var/lib/kubelet/pki/kubelet-client-current.pem',
        from: 0,
        until: YEAR_US,
      },
    });
  });

  it('[KU82] prefers a flag to the file', () => {
    expect(
      start(DEFAULTS, '=', '="--cluster-domain a.b --eviction-hard=memory.available<1Gi"'),
    ).toMatchObject({ clusterDomain: 'a.b', evictionHard: { 'memory.available': '1Gi' } });
  });

  it.each([
    ['--network-plugin=cni', 'failed to parse kubelet flag: unknown flag: --network-plugin'],
    ['--max-pods=many', 'invalid argument "many" for "--max-pods" flag'],
    ['--max-pods=-1', 'maxPods (--max-pods) -1 must not be a negative number'],
    ['--node-labels=node-role.kubernetes.io/a=', "unknown 'kubernetes.io' or 'k8s.io' labels"],
    ['--register-with-taints=a=b:No', 'invalid taint effect: No, unsupported taint effect'],
    ['--eviction-hard=memory.available=1Gi', 'malformed pair, expect string<string'],
    ['--kube-reserved=memory=9Gi', 'invalid Node Allocatable configuration. Resource "memory"'],
    ['--config=/no', 'open /no: no such file or directory'],
    ['--kubeconfig=', 'no client provided, cannot use webhook authentication'],
    ['start', 'unknown command start'],
  ])('[KU82] ends at %s', (flag, log) => {
    expect(start(DEFAULTS, '=', `=${flag}`)).toMatchObject(exit(log, DEFAULTS, 1));
  });

  it.each([
    ['maxPods: "50"', 'cannot unmarshal string into Go struct field KubeletConfiguration.maxPods'],
    ['clusterDNS: 10.96.0.10', 'KubeletConfiguration.clusterDNS of type []string'],
    ['syncFrequency: 1 minute', 'failed to decode: time: unknown unit'],
    ['evictionHard: {memory: 1Gi}', 'unsupported eviction signal memory'],
    ['systemReserved: {gpu: "1"}', 'cannot reserve "gpu" resource'],
    ['port: 102500', 'port (--port) 102500 must be between 1 and 65535, inclusive'],
    ['kind: Kubelet', 'no kind "Kubelet" is registered for version'],
    ['containerRuntimeEndpoint: tcp://a:1', 'only support unix socket endpoint'],
    ['a: b: c', 'mapping values are not allowed in this context'],
  ])('[KU82] ends at %s in its file', (line, log) => {
    const last = FILES[KUBELET_CONFIG]!.text.split('\n').length;
    expect(start(KUBELET_CONFIG, /$/, line)).toMatchObject(exit(log, KUBELET_CONFIG, last));
  });

  it('[KU82] tries the bootstrap kubeconfig in place of an invalid one', () => {
    expect(start(KUBELET_KUBECONFIG, '-current.pem', '.pem')).toMatchObject(
      exit('unable to load bootstrap kubeconfig: stat', KUBELET_KUBECONFIG, 17),
    );
  });

  it("[KU85] names the settings that differ from kubeadm's and have no effect", () => {
    const flags = '=--node-ip=10.0.0.21 --sync-frequency=60s --v=4 --anonymous-auth';
    expect(start(DEFAULTS, '=', flags)).toMatchObject({
      unmodelled: ['--anonymous-auth=true', '--v=4'],
    });
  });
});
