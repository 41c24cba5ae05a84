import type { KeyToPath } from '../../../engine/api/core/pod/containerFields.ts';
import { isTokenVolume } from '../../../engine/kubelet/references.ts';
import type { FieldPath } from '../../../protocol/problems.ts';
import type { TemplateContainer, WorkloadSubject } from './WorkloadSubject.ts';

/** A ConfigMap or Secret without which a Pod does not start. */
interface Reference {
  readonly kind: 'ConfigMap' | 'Secret';
  readonly name: string;
  /** The field of its name. */
  readonly field: FieldPath;
  readonly keys: readonly { readonly key: string; readonly field: FieldPath }[];
}

interface Source {
  readonly name?: string;
  readonly secretName?: string;
  readonly optional?: boolean;
  readonly key?: string;
  readonly items?: readonly KeyToPath[];
}

function required(kind: Reference['kind'], source: Source | undefined, at: FieldPath): Reference[] {
  if (!source || source.optional) return [];
  const { secretName, name = secretName ?? '', key, items = [] } = source;
  const keys = items.map((item, i) => ({ key: item.key ?? '', field: [...at, 'items', i, 'key'] }));
  if (key !== undefined) keys.push({ key, field: [...at, 'key'] });
  return [{ kind, name, field: [...at, secretName === undefined ? 'name' : 'secretName'], keys }];
}

function ofVariables({ container: { env = [], envFrom = [] }, field }: TemplateContainer) {
  return [
    ...envFrom.flatMap((e, i) => [
      ...required('ConfigMap', e.configMapRef, [...field, 'envFrom', i, 'configMapRef']),
      ...required('Secret', e.secretRef, [...field, 'envFrom', i, 'secretRef']),
    ]),
    ...env.flatMap(({ valueFrom: v }, i) => [
      ...required('ConfigMap', v?.configMapKeyRef, [
        ...field,
        'env',
        i,
        'valueFrom',
        'configMapKeyRef',
      ]),
      ...required('Secret', v?.secretKeyRef, [...field, 'env', i, 'valueFrom', 'secretKeyRef']),
    ]),
  ];
}

/** Returns the ConfigMaps and Secrets that a workload's Pods need, or will need. */
export function requiredReferences(w: WorkloadSubject): readonly Reference[] {
  if (!w.wantsPods) return [];
  const { containers } = w;
  const mounted = new Set(
    containers.flatMap((c) => c.container.volumeMounts ?? []).map((m) => m.name),
  );
  const ofVolumes = (w.spec.volumes ?? []).flatMap((v, i) => {
    if (isTokenVolume(v) || !mounted.has(v.name)) return [];
    const at = [...w.field, 'volumes', i];
    const sources = (v.projected?.sources ?? []).map((s, j) => ({
      s,
      at: [...at, 'projected', 'sources', j],
    }));
    return [{ s: v, at }, ...sources].flatMap(({ s, at: path }) => [
      ...required('ConfigMap', s.configMap, [...path, 'configMap']),
      ...required('Secret', s.secret, [...path, 'secret']),
    ]);
  });
  return [...ofVolumes, ...containers.flatMap(ofVariables)];
}

/** Returns what the kubelets say of a workload's Pods that wait for their variables or volumes. */
export function waitingMessages(w: WorkloadSubject): readonly string[] {
  const unmounted = w.pods.filter((pod) => pod.status?.phase === 'Pending');
  return [
    ...w.troubled.map(({ status }) => status.state?.waiting?.message),
    ...unmounted.flatMap((pod) =>
      ['Pulling', 'Pulled'].some((reason) => w.evidence.events(pod, reason).length > 0)
        ? []
        : w.evidence.events(pod, 'FailedMount')[0]?.message,
    ),
  ].filter((message) => message !== undefined);
}
