import type { KubeObject } from '../../api/meta/ObjectMeta.ts';

const TEMPLATE_GENERATION = 'deprecated.daemonset.template.generation';

/** Removes the annotation that holds a DaemonSet field from before apps/v1. */
function withoutGeneration(o: KubeObject): KubeObject {
  const own = o.metadata?.annotations;
  if (own?.[TEMPLATE_GENERATION] === undefined) return o;
  const { [TEMPLATE_GENERATION]: _, ...annotations } = own;
  const { annotations: __, ...rest } = o.metadata ?? {};
  const metadata = Object.keys(annotations).length > 0 ? { ...rest, annotations } : rest;
  return { ...o, metadata };
}

/** Returns an object's metadata alone. Models: meta/v1 PartialObjectMetadata */
export function partialOf(o: KubeObject, version: string): KubeObject {
  return {
    kind: 'PartialObjectMetadata',
    apiVersion: `meta.k8s.io/${version}`,
    metadata: withoutGeneration(o).metadata ?? {},
  };
}
