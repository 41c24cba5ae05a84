import { humanDuration } from '../../engine/api/meta/humanDuration.ts';
import { formatTime } from '../../engine/shell/text/formatTime.ts';
import { NotModelled, ToolError } from '../../engine/shell/ToolError.ts';
import { parseOptions } from '../../engine/shell/tools/options.ts';
import { tabbed } from '../../go/tabWriter.ts';
import { listAt, textAt } from '../../kubectl/print/read.ts';
import { AUTHORITIES, CERTIFICATES } from '../../engine/bootstrap/files/certificateFiles.ts';
import { readCertificate } from './readCertificate.ts';
import type { NodeRun, NodeTool } from './NodeTool.ts';
import { NODE_VERSION } from './processTools.ts';

const ADVICE = new Map([
  ['init', 'minikube start creates another cluster'],
  ['join', 'workers are added on the map'],
  ['token', 'workers are added on the map'],
  ['upgrade', `only ${NODE_VERSION} is simulated`],
]);

const CONFIG_PATH = '/api/v1/namespaces/kube-system/configmaps/kubeadm-config';

async function checkExpiration({ machine, transport, out, signal }: NodeRun): Promise<void> {
  const note = (text: string): void => out(`[check-expiration] ${text}\n`);
  note('Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...');
  note("Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.");
  const { code } = await transport.request({ method: 'GET', path: CONFIG_PATH }, signal);
  if (code !== 200)
    note('Error reading configuration from the Cluster. Falling back to default configuration');
  const files = new Map(machine.files);
  const row = (name: string, ...authority: readonly string[]): readonly string[] => {
    const until = readCertificate(files, name)?.until;
    if (until === undefined) return [`!MISSING! ${name}`, '', '', '', ''];
    const rest = humanDuration(until - transport.now());
    return [name, formatTime('%b %d, %Y %R UTC', until), rest, ...authority, 'no'.padEnd(8)];
  };
  const rows = [
    [],
    ['CERTIFICATE', 'EXPIRES', 'RESIDUAL TIME', 'CERTIFICATE AUTHORITY', 'EXTERNALLY MANAGED'],
    ...CERTIFICATES.map(([name, authority]) => row(name, authority)),
    [],
    ['CERTIFICATE AUTHORITY', 'EXPIRES', 'RESIDUAL TIME', 'EXTERNALLY MANAGED'],
    ...Object.keys(AUTHORITIES).map((name) => row(name)),
  ];
  out(tabbed(rows.map((cells) => `${cells.join('\t')}\n`).join(''), { minWidth: 10, padding: 3 }));
}

function listImages({ machine, out }: NodeRun): void {
  const own = machine.controlPlane
    .flatMap((pod) => listAt(pod, 'spec.containers'))
    .map((c) => textAt(c, 'image'));
  const added = machine.images
    .map(({ name }) => name)
    .filter((name) => /^registry\.k8s\.io\/(?:kube-proxy|coredns|pause)/.test(name));
  out(`${[...own, ...added].join('\n')}\n`);
}

/** The commands of `kubeadm` that only read. */
export const kubeadm: NodeTool = async (run) => {
  const { args, out } = run;
  const [verb = ''] = args;
  if (verb === 'version') {
    const format = parseOptions(args, 'o|output=').value('o');
    if (format !== undefined && format !== 'short') throw new NotModelled(`-o ${format}`);
    return out(
      format
        ? `${NODE_VERSION}\n`
        : `kubeadm version: &version.Info{Major:"1", Minor:"36", GitVersion:"${NODE_VERSION}", Platform:"linux/amd64"}\n`,
    );
  }
  const read = new Map<string, (run: NodeRun) => void | Promise<void>>([
    ['certs check-expiration', checkExpiration],
    ['config images list', listImages],
  ]).get(args.join(' '));
  if (!read)
    throw new NotModelled(
      `kubeadm ${verb} (${ADVICE.get(verb) ?? 'there are version, certs check-expiration and config images list'})`,
    );
  if (run.machine.controlPlane.length === 0)
    throw new ToolError('run this on a node of the control plane');
  return read(run);
};
