import { templateOf } from '../../../engine/api/helpers/podTemplate.ts';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';

const IMAGE = /(?:^|\/)metrics-server(?:-a[mr][dm]64)?(?:[:@]|$)/;
const SETTLED = /--kubelet-(?:insecure-tls(?!=false)|certificate-authority)/;

const WARNING =
  "on a real kubeadm or kind cluster, metrics-server stays unready with an x509 error until you add --kubelet-insecure-tls or have the kubelets' certificates signed. Kubarium skips this check";

/** Warns about a new metrics-server that would reject the self-signed certificates of real kubelets. */
export function kubeletCertificateWarnings(created: unknown): readonly string[] {
  const containers = templateOf((created ?? {}) as KubeObject)?.spec?.containers ?? [];
  const verifies = containers.some(
    ({ image = '', command = [], args = [] }) =>
      IMAGE.test(image) && !SETTLED.test([...command, ...args].join(' ')),
  );
  return verifies ? [WARNING] : [];
}
