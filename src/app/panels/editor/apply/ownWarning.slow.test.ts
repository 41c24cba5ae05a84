import { expect, it } from 'vitest';
import { applyText } from '../../../../clients/kubectl/apply/applyText.ts';
import { bootDriver } from '../../../../clients/library/bootDriver.ts';
import KOREAN from '../editor.ko.json';
import { ownWarning } from './ownWarning.ts';

const driver = bootDriver({ nodes: 1 });
const t = (key: unknown) => KOREAN[key as keyof typeof KOREAN];

it.each([
  ['previewed', '', [KOREAN.kubeletCertificate]],
  ['applied', '', [KOREAN.kubeletCertificate]],
  ['insecure', '--kubelet-insecure-tls', []],
])('translates the certificate warning of metrics-server: %s', async (name, args, expected) => {
  const manifest = `apiVersion: v1
kind: Pod
metadata: { name: ${name} }
spec:
  containers:
  - { name: app, image: "registry.k8s.io/metrics-server/metrics-server:v0.8.0", args: [${args}] }`;
  const options = { namespace: 'default', dryRun: name === 'previewed' };
  const [result] = await applyText(manifest, driver, options);
  expect(result!.verb).toBe('created');
  expect(result!.warnings.map((warning) => ownWarning(warning, t))).toEqual(expected);
});
