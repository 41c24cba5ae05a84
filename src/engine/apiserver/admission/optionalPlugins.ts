import { HOSTNAME_LABEL } from '../../api/nodes/wantedNode.ts';
import type { Pod, Toleration } from '../../api/core/pod/fields.ts';
import { TOLERATION } from '../../api/core/pod/fields.ts';
import { NAMESPACE } from '../../api/core/namespace/namespace.ts';
import { isExtendedResource } from '../../api/core/resourceNames.ts';
import type { Service } from '../../api/core/service/fields.ts';
import { formed } from '../../api/fields/decode.ts';
import { forbiddenBy, notFound } from '../status.ts';
import type { AdmissionPlugin } from './Admission.ts';
import { Refusal } from './Admission.ts';
import { podOf } from './pods.ts';

// Plugins that run only when `--enable-admission-plugins` names them.

const containersOf = ({ spec }: Pod) => [
  ...(spec?.initContainers ?? []),
  ...(spec?.containers ?? []),
];

/** Sets every pull policy to Always, except in an update without a new image. Models: plugin/pkg/admission/alwayspullimages */
export const alwaysPullImages: AdmissionPlugin = {
  name: 'AlwaysPullImages',
  isOptional: true,
  kinds: ['Pod'],
  admit(a) {
    const pod = podOf(a);
    if (!pod?.spec) return a.object;
    const known = a.old && containersOf(a.old).map((c) => c.image);
    if (known && containersOf(pod).every((c) => known.includes(c.image))) return pod;
    const { containers, initContainers, volumes } = pod.spec;
    const pulling = <C>(all: readonly C[]) => all.map((c) => ({ ...c, imagePullPolicy: 'Always' }));
    const pulled = volumes?.map((v) =>
      v.image ? { ...v, image: { ...v.image, pullPolicy: 'Always' } } : v,
    );
    const spec = {
      ...pod.spec,
      ...(containers && { containers: pulling(containers) }),
      ...(initContainers && { initContainers: pulling(initContainers) }),
      ...(pulled && { volumes: pulled }),
    };
    return { ...pod, spec };
  },
};

/** Lets a Pod tolerate the taints that are named as its extended resources. Models: plugin/pkg/admission/extendedresourcetoleration */
export const extendedResourceToleration: AdmissionPlugin = {
  name: 'ExtendedResourceToleration',
  isOptional: true,
  kinds: ['Pod'],
  admit(a) {
    const pod = podOf(a);
    if (!pod) return a.object;
    const own: readonly Toleration[] = pod.spec?.tolerations ?? [];
    const requested = containersOf(pod).flatMap((c) => Object.keys(c.resources?.requests ?? {}));
    const [operator, effect] = ['Exists', 'NoSchedule'] as const;
    const added = [...new Set(requested.filter(isExtendedResource))]
      .filter(
        (k) => !own.some((t) => t.key === k && t.operator === operator && t.effect === effect),
      )
      .sort()
      .map((key) => formed(TOLERATION, { key, operator, effect }));
    if (added.length === 0) return pod;
    return { ...pod, spec: { ...pod.spec, tolerations: [...own, ...added] } };
  },
};

/** Allows required anti-affinity only by node. Models: plugin/pkg/admission/antiaffinity */
export const limitAntiAffinity: AdmissionPlugin = {
  name: 'LimitPodHardAntiAffinityTopology',
  isOptional: true,
  kinds: ['Pod'],
  validate(a) {
    const rules = podOf(a)?.spec?.affinity?.podAntiAffinity;
    const wide = rules?.requiredDuringSchedulingIgnoredDuringExecution?.find(
      (term) => term.topologyKey !== HOSTNAME_LABEL,
    );
    if (!wide) return undefined;
    const why = `affinity.PodAntiAffinity.RequiredDuringScheduling has TopologyKey ${wide.topologyKey} but only key ${HOSTNAME_LABEL} is allowed`;
    return new Refusal(forbiddenBy(a.kind, a.name, why));
  },
};

/** Rejects new external addresses of a Service. Models: plugin/pkg/admission/network/denyserviceexternalips */
export const denyExternalIPs: AdmissionPlugin = {
  name: 'DenyServiceExternalIPs',
  isOptional: true,
  kinds: ['Service'],
  validate({ kind, name, subresource, object, old }) {
    const [now, before] = [object, old].map((s: Service | undefined) => s?.spec?.externalIPs ?? []);
    if (subresource !== '' || now!.every((ip) => before!.includes(ip))) return undefined;
    const why = 'Use of external IPs is denied by admission control';
    return new Refusal(forbiddenBy(kind, name, why));
  },
};

/** Rejects every write to a namespace that does not exist. Models: plugin/pkg/admission/namespace/exists */
export const namespaceExists: AdmissionPlugin = {
  name: 'NamespaceExists',
  isOptional: true,
  validate({ kind, namespace }, env) {
    if (!kind.namespaced || env.get('namespaces', '', namespace)) return undefined;
    return new Refusal(notFound(NAMESPACE, namespace));
  },
};
