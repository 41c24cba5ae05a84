import { formatTime } from '../../engine/shell/text/formatTime.ts';
import { NotModelled, ToolError } from '../../engine/shell/ToolError.ts';
import { parseOptions } from '../../engine/shell/tools/options.ts';
import { alignRows } from '../../engine/shell/tools/units.ts';
import { CLUSTER_CA, DAY_US, fromPem } from '../../kubectl/pki/placeholders.ts';
import { listAt, textAt } from '../../kubectl/print/read.ts';
import { installedFiles } from './installedFiles.ts';
import type { NodeRun, NodeTool } from './NodeTool.ts';
import { NODE_VERSION } from './processTools.ts';

const ADVICE = new Map([
  ['init', 'minikube start creates another cluster'],
  ['join', 'workers are added on the map'],
  ['token', 'workers are added on the map'],
  ['upgrade', `only ${NODE_VERSION} is simulated`],
]);

function checkExpiration({ machine, transport, out }: NodeRun): void {
  const certificates = [
    ['CERTIFICATE', 'EXPIRES', 'RESIDUAL TIME', 'CERTIFICATE AUTHORITY', 'EXTERNALLY MANAGED'],
  ];
  const authorities = [['CERTIFICATE AUTHORITY', 'EXPIRES', 'RESIDUAL TIME', 'EXTERNALLY MANAGED']];
  for (const [path, text] of installedFiles(machine)) {
    const name = /pki\/(.*)\.crt$/.exec(path)?.[1]?.replace('/', '-');
    if (!name) continue;
    const { until = 0, subject, issuer } = fromPem('CERTIFICATE', text)!;
    const days = Math.floor((until - transport.now()) / DAY_US);
    const row = [
      name,
      formatTime('%b %d, %Y %R UTC', until),
      days < 365 ? `${days}d` : `${Math.floor(days / 365)}y`,
    ];
    if (subject === issuer) authorities.push([...row, 'no']);
    else certificates.push([...row, issuer === CLUSTER_CA ? 'ca' : 'etcd-ca', 'no']);
  }
  out(
    [certificates, authorities]
      .map((rows) => `${alignRows(rows, '', '   ').join('\n')}\n`)
      .join('\n'),
  );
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
  const read = new Map([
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
