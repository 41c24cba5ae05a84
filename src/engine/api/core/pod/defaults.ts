import { defaultQuantities } from '../../meta/defaultQuantities.ts';
import { mapField, mapList, setDefaults, withField, withoutField } from '../../meta/setDefaults.ts';
import type { Container } from './containerFields.ts';
import {
  defaultContainer,
  defaultResources,
  hostPorts,
  requestsFromLimits,
} from './defaultContainer.ts';
import { defaultVolume } from './defaultVolume.ts';
import type { PodSpec, PodTemplateSpec } from './fields.ts';
import { defaultPodLevelResources } from './podLevelResources.ts';

const SPEC_DEFAULTS = {
  restartPolicy: 'Always',
  terminationGracePeriodSeconds: 30,
  dnsPolicy: 'ClusterFirst',
  securityContext: {},
  schedulerName: 'default-scheduler',
} as const;

/**
 * Keeps the deprecated `serviceAccount` equal to `serviceAccountName`.
 * Models: Convert_v1_PodSpec_To_core
 */
function withServiceAccount(s: PodSpec): PodSpec {
  const name = s.serviceAccountName || s.serviceAccount;
  if (!name || (s.serviceAccountName === name && s.serviceAccount === name)) return s;
  return { ...s, serviceAccountName: name, serviceAccount: name };
}

/**
 * Applies the defaults of a Pod's spec, also in a template. Returns the same reference when nothing
 * is missing.
 * Models: pkg/apis/core/v1/defaults.go SetDefaults_PodSpec, SetDefaults_Container …
 */
export function defaultPodSpec(spec: PodSpec): PodSpec {
  let s = mapList(spec, 'initContainers', defaultContainer);
  s = mapList(s, 'containers', defaultContainer);
  s = mapList(s, 'ephemeralContainers', defaultContainer);
  s = mapList(s, 'volumes', defaultVolume);
  s = mapField(s, 'overhead', defaultQuantities);
  s = mapField(s, 'resources', defaultResources);
  s = withServiceAccount(withoutField(s, 'schedulingGroup'));
  return setDefaults(s, SPEC_DEFAULTS);
}

/** Applies the defaults of a template. */
export function defaultPodTemplate(t: PodTemplateSpec): PodTemplateSpec {
  return withField(t, 'spec', defaultPodSpec(t.spec ?? {}));
}

/** Applies the defaults that only a Pod has, not a template. Models: SetDefaults_Pod */
export function defaultPodOnly(spec: PodSpec): PodSpec {
  let s = mapField(spec, 'containers', requestsFromLimits);
  s = mapField(s, 'initContainers', requestsFromLimits);
  s = defaultPodLevelResources(s);
  s = withField(s, 'enableServiceLinks', s.enableServiceLinks ?? true);
  if (!s.hostNetwork) return s;
  const ports = (list: readonly Container[]): readonly Container[] => hostPorts(list);
  return mapField(mapField(s, 'containers', ports), 'initContainers', ports);
}
