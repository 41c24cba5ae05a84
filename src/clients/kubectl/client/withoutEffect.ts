import { zoneOffset } from '../../../engine/api/batch/cronjob/timeZone.ts';
import { unmodelledFields } from '../../../engine/api/fields/unmodelledFields.ts';
import { templateOf } from '../../../engine/api/helpers/podTemplate.ts';
import { kindOfObject } from '../../../engine/api/kinds.ts';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import type { Json } from '../print/read.ts';
import { isTrue, labelsAt, listAt, mapAt, textAt, textsAt, valueAt } from '../print/read.ts';
import { DRIVER_SECONDS, isServedProvisioner } from '../../../engine/api/storage/provisioners.ts';
import { BODY_SIZE } from '../../../engine/api/networking/ingress/nginxAnnotations.ts';
import { kindOfProvisioner, kindOfSource } from '../../../engine/api/helpers/storageKinds.ts';

/** Something that the API server accepts and that then lacks its effect. */
interface Gap {
  /** The kinds; `Pod` includes the templates of workloads. */
  readonly kinds: string;
  /** Occurs in a request that writes it, so that other changes of the object do not warn again. */
  readonly word: string;
  /** `pod` is the Pod's spec. */
  readonly test: (object: KubeObject, pod: Json | undefined) => unknown;
  readonly text: string;
}

/** The ServiceAccounts of add-ons, by `namespace/name` of their workloads. */
const ACCOUNTS = new Map([
  ['kube-system/coredns', 'coredns'],
  ['kube-system/kube-proxy', 'kube-proxy'],
  ['kube-system/overlay-cni', 'overlay-cni'],
  ['kube-system/metrics-server', 'metrics-server'],
]);

const keyOf = ({ metadata }: KubeObject): string => `${metadata?.namespace}/${metadata?.name}`;
const hasKey = (map: Json, part: string): boolean =>
  Object.keys(map).some((key) => key.includes(part));
const hasSctp = (ports: readonly Json[]): boolean => ports.some((p) => p['protocol'] === 'SCTP');
const containersIn = (pod: unknown): readonly Json[] => listAt(pod, 'containers');

function hasOtherAccount(o: KubeObject, pod: unknown): boolean {
  const usual = ACCOUNTS.get(keyOf(o));
  return usual !== undefined && ![usual, ''].includes(textAt(pod, 'serviceAccountName'));
}

/** Returns the kind of a PersistentVolume, or of the volumes of a StorageClass. */
const storageKindOf = (o: KubeObject) =>
  kindOfProvisioner(textAt(o, 'provisioner')) ?? kindOfSource(mapAt(o, 'spec'));
const isSharedFolder = (o: KubeObject): boolean => (storageKindOf(o) ?? 'server') === 'server';

/** A download from a host on the internet. */
const DOWNLOAD =
  /\b(?:wget|curl|git) [^;|&\n]{0,200}\bhttps?:\/\/[\w.-]+\.(?:com|org|net|io|ch|dev|edu|kr)(?![\w.-])/;

function downloads(pod: unknown): boolean {
  return listAt(pod, 'initContainers').some((c) =>
    DOWNLOAD.test([...textsAt(c, 'command'), ...textsAt(c, 'args')].join(' ')),
  );
}

/** The images of the documentation's other controllers and node agents. */
const AGENTS =
  /\/(?:cluster-proportional-autoscaler|dra-example-driver|cloud-controller-manager|event-exporter|ip-masq-agent|k8s-dns-node-cache|proxy-(?:agent|server))\b/;

const GAPS: readonly Gap[] = [
  {
    kinds: 'ClusterRole',
    word: 'aggregat',
    test: (o) =>
      valueAt(o, 'aggregationRule') || hasKey(mapAt(o, 'metadata.labels'), '/aggregate-to-'),
    text: 'aggregation of ClusterRoles; no rules are copied to or from this role',
  },
  {
    kinds: 'Pod',
    word: 'serviceAccount',
    test: hasOtherAccount,
    text: 'another ServiceAccount for this add-on; it keeps its default permissions',
  },
  {
    kinds: 'DaemonSet',
    word: 'securityContext',
    test: (o, pod) =>
      keyOf(o) === 'kube-system/kube-proxy' &&
      !isTrue(containersIn(pod)[0], 'securityContext.privileged'),
    text: 'the privileges of kube-proxy; it writes its rules without them',
  },
  {
    kinds: 'Pod',
    word: 'localhostProfile',
    test: (_, pod) =>
      [pod, ...containersIn(pod)].some((x) =>
        textAt(x, 'securityContext.seccompProfile.localhostProfile'),
      ),
    text: 'the rules of a seccomp profile; its file must exist, and no system call is blocked',
  },
  {
    kinds: 'Pod',
    word: 'expirationSeconds',
    test: (_, pod) =>
      listAt(pod, 'volumes').some(
        (v) =>
          !textAt(v, 'name').startsWith('kube-api-access') &&
          listAt(v, 'projected.sources').some((s) => s['serviceAccountToken']),
      ),
    text: 'the renewal of a projected ServiceAccount token',
  },
  {
    kinds: 'Pod',
    word: 'initContainers',
    test: (_, pod) => downloads(pod),
    text: 'the internet; downloads in an init container will fail',
  },
  {
    kinds: 'Pod',
    word: 'node-problem-detector',
    test: (_, pod) =>
      containersIn(pod).some((c) => textAt(c, 'image').includes('node-problem-detector')),
    text: 'node-problem-detector; its Pods run but report no conditions or events',
  },
  {
    kinds: 'Pod',
    word: 'image',
    test: (_, pod) =>
      containersIn(pod).some((c) =>
        /kube-(?:scheduler|controller-manager)(?::| |$)/.test(
          `${textAt(c, 'image')} ${textsAt(c, 'command')[0]}`,
        ),
      ),
    text: 'a second scheduler or controller manager; this Pod does none of their work',
  },
  {
    kinds: 'Pod',
    word: 'image',
    test: (_, pod) => containersIn(pod).some((c) => AGENTS.test(textAt(c, 'image'))),
    text: 'the work of this controller or agent; its Pods run but change nothing in the cluster',
  },
  {
    kinds: 'Pod',
    word: 'xtrabackup',
    test: (_, pod) => containersIn(pod).some((c) => textAt(c, 'image').includes('xtrabackup')),
    text: "MySQL's tables and replication; a replica that copies them does not start",
  },
  {
    kinds: 'CronJob',
    word: 'timeZone',
    test: (o) => zoneOffset(textAt(o, 'spec.timeZone') || 'UTC') === undefined,
    text: 'this time zone; the CronJob does not run here. Use a fixed offset, such as Etc/GMT-1 for UTC+1',
  },
  {
    kinds: 'HorizontalPodAutoscaler',
    word: 'selector',
    test: (o) =>
      listAt(o, 'spec.metrics').some((m) =>
        ['pods', 'object', 'external'].some((type) => valueAt(m, `${type}.metric.selector`)),
      ),
    text: 'selectors of custom and external metrics; they are ignored',
  },
  {
    kinds: 'ValidatingAdmissionPolicyBinding',
    word: 'Audit',
    test: (o) => textsAt(o, 'spec.validationActions').includes('Audit'),
    text: 'the audit log; the Audit action records nothing',
  },
  {
    kinds: 'Pod Node',
    word: 'hugepages-',
    test: (o, pod) =>
      containersIn(pod).some((c) => hasKey(mapAt(c, 'resources.limits'), 'hugepages-')) ||
      Object.entries(labelsAt(o, 'status.capacity')).some(
        ([k, n]) => k.startsWith('hugepages-') && n !== '0',
      ),
    text: 'huge pages; nodes have none',
  },
  {
    kinds: 'Service',
    word: 'ipFamil',
    test: (o) => textAt(o, 'spec.ipFamilyPolicy') === 'PreferDualStack',
    text: 'IPv6; this Service gets only an IPv4 address',
  },
  {
    kinds: 'Service NetworkPolicy',
    word: 'SCTP',
    test: (o) =>
      [mapAt(o, 'spec'), ...listAt(o, 'spec.ingress'), ...listAt(o, 'spec.egress')].some((x) =>
        hasSctp(listAt(x, 'ports')),
      ),
    text: 'SCTP; no program sends or receives it',
  },
  {
    kinds: 'PersistentVolume',
    word: 'spec',
    test: (o) => isSharedFolder(o),
    text: "this volume's server or driver; it is an empty folder that all nodes share",
  },
  {
    kinds: 'PersistentVolumeClaim',
    word: 'dataSource',
    test: (o) => valueAt(o, 'spec.dataSourceRef') ?? valueAt(o, 'spec.dataSource'),
    text: 'clones and snapshots of volumes; this claim gets an empty volume',
  },
  {
    kinds: 'StorageClass',
    word: 'provisioner',
    test: (o) =>
      !isServedProvisioner(textAt(o, 'provisioner')) &&
      textAt(o, 'provisioner') !== 'kubernetes.io/no-provisioner',
    text: 'this provisioner; claims of the class wait for a PersistentVolume that you create',
  },
  {
    kinds: 'StorageClass',
    word: 'provisioner',
    test: (o) => isServedProvisioner(textAt(o, 'provisioner')) && isSharedFolder(o),
    text: 'this storage driver; it is assumed to be installed, and each claim gets a folder that all nodes can mount',
  },
  {
    kinds: 'StorageClass PersistentVolume',
    word: '"kind"',
    test: (o) => storageKindOf(o) === 'disk',
    text: `the Pods of this storage driver; it is assumed to be installed, and to attach, detach or resize a disk in ${DRIVER_SECONDS} seconds`,
  },
  {
    kinds: 'VolumeAttachment',
    word: 'spec',
    test: () => true,
    text: 'attaching a volume by hand; a disk is attached when a Pod needs it',
  },
  {
    kinds: 'CSIDriver',
    word: 'spec',
    test: () => true,
    text: 'the settings of CSI drivers; the object is only stored',
  },
  {
    kinds: 'RuntimeClass',
    word: 'handler',
    test: (o) => textAt(o, 'handler') !== 'runc',
    text: 'other runtime handlers than runc; Pods of this class do not start',
  },
  {
    kinds: 'APIService',
    word: 'service',
    test: (o) =>
      textAt(o, 'spec.group') !== 'metrics.k8s.io' &&
      !['', 'metrics-server'].includes(textAt(o, 'spec.service.name')),
    text: 'aggregated API servers; this APIService does not become available',
  },
  {
    kinds: 'ServiceAccount',
    word: 'enforce-mountable-secrets',
    test: (o) => hasKey(mapAt(o, 'metadata.annotations'), '/enforce-mountable-secrets'),
    text: 'enforce-mountable-secrets; Pods of this ServiceAccount can mount every Secret',
  },
  {
    kinds: 'ConfigMap',
    word: 'data',
    test: (o) =>
      /^ingress-nginx\/(?:ingress-nginx-controller|(?:tcp|udp)-services)$/.test(keyOf(o)) &&
      Object.keys(mapAt(o, 'data')).some((key) => key !== BODY_SIZE),
    text: `the ConfigMap of ingress-nginx; only ${BODY_SIZE} has an effect`,
  },
];

/** Returns the names of the set fields that are only stored. */
function storedFields(o: KubeObject): readonly string[] {
  const kind = kindOfObject(o.apiVersion ?? '', o.kind ?? '');
  const marks = kind ? [...unmodelledFields(kind.fields, o)] : [];
  return marks.flatMap(([path, mark]) => (mark === true ? path.replace(/^.*\bspec\./, '') : []));
}

/**
 * Returns kubectl's warnings for what a request has written and the cluster does not act on. They are
 * not the API server's, whose answers stay those of Kubernetes.
 */
export function withoutEffect(sent: unknown, stored: unknown): readonly string[] {
  const o = (stored ?? {}) as KubeObject;
  const pod = templateOf(o)?.spec as Json | undefined;
  const isSent = (word: string): boolean => JSON.stringify(sent ?? '').includes(word);
  const isOfKind = (kind: string): boolean =>
    kind === o.kind || (kind === 'Pod' && pod !== undefined);
  const gaps = GAPS.filter(
    (g) => g.kinds.split(' ').some(isOfKind) && g.test(o, pod) && isSent(g.word),
  );
  const fields = storedFields(o).filter((path) => isSent(path.split('.').at(-1)!));
  const texts = gaps.map((gap) => gap.text);
  if (fields.length > 0) texts.push(`${fields.join(', ')}; stored without effect`);
  return texts.map((text) => `not modelled: ${text}`);
}
