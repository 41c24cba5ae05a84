import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import { NGINX_WEBHOOK } from '../../../engine/api/networking/ingress/nginxAnnotations.ts';
import { mergePatch } from '../../../engine/api/patch/mergePatch.ts';
import INGRESS from '../../../course/scenarios/templates/ingress.yaml?raw';
import METRICS_SERVER from '../../../course/scenarios/templates/metrics-server.yaml?raw';
import { readManifest } from '../../../engine/kubectl/manifest/readManifest.ts';

// The gallery's add-ons with the names and labels of the published ones, since guides select by them.
// Selectors stay as they are, so that these objects can be applied over the gallery's.

/** Who publishes an add-on: its own project, or minikube. */
type Publisher = 'project' | 'minikube';

type Labels = Readonly<Record<string, string>>;

const ADMISSION_SERVICE = {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { namespace: 'ingress-nginx', name: 'ingress-nginx-controller-admission' },
  spec: {
    selector: { 'app.kubernetes.io/name': 'ingress-nginx' },
    ports: [{ name: 'https-webhook', port: 443, targetPort: 8443, appProtocol: 'https' }],
  },
};

const INGRESS_ADMISSION = {
  apiVersion: 'admissionregistration.k8s.io/v1',
  kind: 'ValidatingWebhookConfiguration',
  metadata: { name: 'ingress-nginx-admission' },
  webhooks: [
    {
      name: NGINX_WEBHOOK,
      admissionReviewVersions: ['v1'],
      sideEffects: 'None',
      clientConfig: {
        service: { ...ADMISSION_SERVICE.metadata, path: '/networking/v1/ingresses' },
      },
      rules: [
        {
          apiGroups: ['networking.k8s.io'],
          apiVersions: ['v1'],
          operations: ['CREATE', 'UPDATE'],
          resources: ['ingresses'],
        },
      ],
    },
  ],
};

const objectsIn = (text: string) => readManifest(text).map((d) => d.value as KubeObject);

function labelled(object: KubeObject, labels: Labels, ofPods = labels): KubeObject {
  const template = { metadata: { labels: ofPods } };
  const patch = {
    metadata: { labels },
    ...(object.kind === 'Deployment' && { spec: { template } }),
  };
  return mergePatch(object, patch) as KubeObject;
}

function ingressLabels({ kind = '' }: KubeObject, publisher: Publisher): Labels {
  const isProject = publisher === 'project' && kind !== 'Namespace';
  const component = kind.includes('Webhook') ? 'admission-webhook' : 'controller';
  const labels = {
    name: 'ingress-nginx',
    instance: 'ingress-nginx',
    ...(!/^(?:Namespace|ClusterRole)/.test(kind) && { component }),
    ...(isProject && {
      'part-of': 'ingress-nginx',
      version: /controller:v(\S+)/.exec(INGRESS)![1]!,
    }),
  };
  return Object.fromEntries(
    Object.entries(labels).map(([key, value]) => [`app.kubernetes.io/${key}`, value]),
  );
}

/** On bare metal the controller publishes the addresses of its nodes, for which it lists its Pods. */
function bareMetalManifest(): string {
  return INGRESS.replace(/^.*--publish-service=.*\n/m, '').replace(
    '[services,',
    '[pods, services,',
  );
}

/** Returns the objects of ingress-nginx. `patches` changes those of a kind, except the webhook's Service. */
export function ingressObjects(
  publisher: Publisher,
  patches: Readonly<Record<string, object>>,
  isBareMetal = false,
): readonly KubeObject[] {
  const all = objectsIn(isBareMetal ? bareMetalManifest() : INGRESS);
  const names = publisher === 'minikube' ? ['tcp-services', 'udp-services'] : [];
  const configMaps = ['ingress-nginx-controller', ...names].map((name) => ({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name, namespace: 'ingress-nginx' },
  }));
  const own = all.slice(all.findIndex((o) => o.kind === 'Namespace'));
  const patched = [...own, ...configMaps, INGRESS_ADMISSION].map(
    (o) => mergePatch(o, patches[o.kind!] ?? {}) as KubeObject,
  );
  return [...patched, ADMISSION_SERVICE].map((o) => labelled(o, ingressLabels(o, publisher)));
}

/** Returns the objects of metrics-server. */
export function metricsServerObjects(publisher: Publisher): readonly KubeObject[] {
  const app = { 'k8s-app': 'metrics-server' };
  const addon = {
    'addonmanager.kubernetes.io/mode': 'Reconcile',
    'kubernetes.io/minikube-addons': 'metrics-server',
  };
  const service = {
    'kubernetes.io/name': 'Metrics-server',
    'kubernetes.io/minikube-addons-endpoint': 'metrics-server',
  };
  // The project's own manifest verifies the kubelets' certificates.
  const text =
    publisher === 'project'
      ? METRICS_SERVER.replace(', --kubelet-insecure-tls', '')
      : METRICS_SERVER;
  return objectsIn(text).map((o) => {
    const own = { ...addon, ...app, ...(o.kind === 'Service' && service) };
    return labelled(o, publisher === 'minikube' ? own : app, app);
  });
}

/** Returns objects as the text of a manifest. */
export function manifestOf(objects: readonly KubeObject[]): string {
  return objects.map((o) => `---\n${JSON.stringify(o)}\n`).join('');
}
