import type { KubeObject } from '../../meta/ObjectMeta.ts';

/**
 * Returns whether the feature gate HPAScaleToZero applies to an autoscaler. The gate is off in
 * 1.36 and on in 1.37; an annotation replaces the components' flag.
 */
export function hasScaleToZeroGate({ metadata }: KubeObject): boolean {
  return metadata?.annotations?.['kubarium/feature-gates'] === 'HPAScaleToZero=true';
}
