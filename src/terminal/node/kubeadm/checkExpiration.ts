import { humanDuration } from '../../../engine/api/meta/humanDuration.ts';
import { AUTHORITIES, CERTIFICATES } from '../../../engine/bootstrap/files/certificateFiles.ts';
import { formatTime } from '../../../engine/shell/text/formatTime.ts';
import { SYSTEM } from './Api.ts';
import type { Command } from './Command.ts';
import type { KubeadmRun } from './KubeadmRun.ts';
import { readCertificate } from './readCertificate.ts';
import { table } from './table.ts';

const CONFIG_PATH = `${SYSTEM}/configmaps/kubeadm-config`;

async function checkExpiration({ node }: KubeadmRun): Promise<void> {
  const { machine, transport, out, signal } = node;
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
  out(table(rows));
}

/** `kubeadm certs check-expiration`. */
export const CHECK_EXPIRATION: Command = {
  modelled: '',
  others: 'cert-dir config kubeconfig output allow-missing-template-keys:b show-managed-fields:b',
  run: checkExpiration,
};
