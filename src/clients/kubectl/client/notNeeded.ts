import { templateOf } from '../../../engine/api/helpers/podTemplate.ts';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import { POD_NETWORK_FILE } from '../../../engine/api/nodePaths.ts';

/** These would run as stand-ins, and give the nodes no network. */
export const POD_NETWORKS =
  /flannel|calico|tigera|weave-(?:net|kube|daemonset)|weave\.works\/k8s\/net|cilium|antrea|kube-?router/;

/** A cluster that the user has set up has no Pod network yet. */
export const AFTER_KUBEADM = `If you ran "kubeadm init" yourself, apply ${POD_NETWORK_FILE} instead`;

const POLICY_HINT =
  'hint: this kind of policy is not modelled. Use a standard NetworkPolicy (networking.k8s.io/v1) instead\n';

const HINTS: readonly (readonly [name: RegExp, hint: string])[] = [
  [
    /metallb/,
    'hint: MetalLB is not needed here, because LoadBalancer Services get an EXTERNAL-IP automatically. You can skip installing it and its address pools\n',
  ],
  [
    /cilium/,
    'hint: you can skip installing Cilium. The built-in network already connects Pods and enforces NetworkPolicies. To replace kube-proxy as Cilium can, choose ebpf in the Traffic view\n',
  ],
  [
    POD_NETWORKS,
    'hint: you can skip installing this Pod network. The built-in network already connects Pods and enforces NetworkPolicies\n',
  ],
];

/** Well-known projects, by the end of their API groups. */
const PROJECTS = new Map([
  ['autoscaling.k8s.io', 'Vertical Pod Autoscaler'],
  ['snapshot.storage.k8s.io', 'CSI Snapshotter'],
  ['secrets-store.csi.x-k8s.io', 'Secrets Store CSI Driver'],
  ['monitoring.coreos.com', 'Prometheus Operator'],
  ['opentelemetry.io', 'OpenTelemetry Operator'],
  ['cert-manager.io', 'cert-manager'],
  ['external-secrets.io', 'External Secrets Operator'],
  ['bitnami.com', 'Sealed Secrets'],
  ['argoproj.io', 'Argo'],
  ['fluxcd.io', 'Flux'],
  ['tekton.dev', 'Tekton'],
  ['knative.dev', 'Knative'],
  ['keda.sh', 'KEDA'],
  ['karpenter.sh', 'Karpenter'],
  ['istio.io', 'Istio'],
  ['linkerd.io', 'Linkerd'],
  ['traefik.io', 'Traefik'],
  ['traefik.containo.us', 'Traefik'],
  ['kyverno.io', 'Kyverno'],
  ['gatekeeper.sh', 'Gatekeeper'],
  ['velero.io', 'Velero'],
  ['cnpg.io', 'CloudNativePG'],
  ['strimzi.io', 'Strimzi'],
  ['openshift.io', 'OpenShift'],
  ['elbv2.k8s.aws', 'AWS Load Balancer Controller'],
  ['karpenter.k8s.aws', 'Karpenter'],
  ['gke.io', 'GKE'],
  ['cloud.google.com', 'GKE'],
]);

function projectHint(kind: string, apiVersion: string): string {
  const group = `.${apiVersion.split('/')[0]}`;
  const [, project] = [...PROJECTS].find(([end]) => group.endsWith(`.${end}`)) ?? [];
  return project
    ? `hint: ${kind} belongs to ${project}, which is not modelled. You can skip this object. With its CustomResourceDefinition, it would be stored but have no effect\n`
    : '';
}

/** The images of these products' own agents. Their makers also publish demo applications. */
const AGENTS =
  /(?:^|\/)(?:metallb\/(?:controller|speaker)|calico\/node|tigera\/operator|flannel|weave-kube|cilium\/cilium|antrea-agent[\w-]*|kube-router)(?:[:@]|$)/;

/** Returns a line of advice if a text names a product whose work the cluster already does; otherwise ''. */
export function notNeededHint(text: string): string {
  return HINTS.find(([name]) => name.test(text))?.[1] ?? '';
}

/** Returns the advice for an error about a kind that exists only after a product's installation. */
export function missingKindHint(error: string): string {
  const [, kind = '', version = ''] =
    /no matches for kind "(.*)" in version "(.*)"/.exec(error) ?? [];
  const isPolicy = kind.endsWith('NetworkPolicy') && POD_NETWORKS.test(version);
  return isPolicy ? POLICY_HINT : notNeededHint(version) || projectHint(kind, version);
}

/** Returns the same advice as warnings about a workload that installs such a product. */
export function notNeededWarnings(created: unknown): readonly string[] {
  const containers = templateOf((created ?? {}) as KubeObject)?.spec?.containers ?? [];
  return containers
    .filter(({ image = '' }) => AGENTS.test(image))
    .map(({ image = '' }) => {
      const advice = notNeededHint(image).slice('hint: '.length, -1);
      return POD_NETWORKS.test(image) ? `${advice}. ${AFTER_KUBEADM}` : advice;
    });
}
