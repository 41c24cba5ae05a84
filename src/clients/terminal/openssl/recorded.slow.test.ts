import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { TerminalLab } from '../../../tooling/testing/TerminalLab.ts';

const RECORDING = new URL(
  '../../../../e2e/recordings/golden/certificates/answers.json',
  import.meta.url,
);
const { files, answers } = JSON.parse(readFileSync(RECORDING, 'utf8')) as Record<
  'files' | 'answers',
  Record<string, string>
>;

async function labWithFiles(): Promise<TerminalLab> {
  const lab = new TerminalLab();
  for (const [name, data] of Object.entries(files))
    await lab.run(`echo ${data} | base64 -d > ${name}`);
  return lab;
}

describe('[KC25] real certificates and keys', () => {
  it('get the recorded answers of kubectl and openssl', async () => {
    const lab = await labWithFiles();
    const said: Record<string, string> = {};
    for (const line of Object.keys(answers))
      said[line] = (await lab.run(line)).replace('\n[exit 1]', '\n');
    expect(said).toEqual(answers);
  });

  it('are refused by a Gateway and an Ingress as by kubectl', async () => {
    const lab = await labWithFiles();
    const pairs = 'p256:p256 indented:p256 line:p256 bom:p256 joined:p256 ed:ed2 k1:k1 pss:pss'
      .split(' ')
      .map((pair) => pair.split(':'));
    await lab.run('minikube addons enable gateway; minikube addons enable ingress; sleep 40');
    for (const [i, [crt, key]] of pairs.entries()) {
      await lab.run(`kubectl create secret generic s${i} --type kubernetes.io/tls --from-file tls.crt=${crt}.crt,tls.key=${key}.key
        kubectl create ingress i${i} --class nginx --rule 'h${i}.test/*=web:80,tls=s${i}'`);
    }
    const listeners = pairs.map((_, i) => ({
      name: `l${i}`,
      hostname: `g${i}.test`,
      port: 443,
      protocol: 'HTTPS',
      tls: { certificateRefs: [{ name: `s${i}` }] },
    }));
    const gatewayClassName = await lab.run('kubectl get gc -o jsonpath={.items[0].metadata.name}');
    const gateway = { apiVersion: 'gateway.networking.k8s.io/v1', kind: 'Gateway' };
    const text = { ...gateway, metadata: { name: 'g' }, spec: { gatewayClassName, listeners } };
    await lab.run(`echo '${JSON.stringify(text)}' | kubectl create -f -; sleep 20`);
    const reasons = '{.status.listeners[*].conditions[?(@.type=="ResolvedRefs")].reason}';
    expect(await lab.run(`kubectl get gateway g -o jsonpath='${reasons}'`)).toBe(
      `ResolvedRefs${' InvalidCertificateRef'.repeat(7)}`,
    );
    // It compares the names of a certificate only when it has loaded it.
    const log = await lab.run('kubectl logs -n ingress-nginx deploy/ingress-nginx-controller');
    expect(new Set(log.match(/(?<=SSL certificate "default\/)s\d(?=" does not contain)/g))).toEqual(
      new Set(['s0']),
    );
    expect(log).toContain('no certificate PEM data found');
    expect(log).toContain('x509: unsupported elliptic curve');
  });
});
