import type { Struct } from './Field.ts';

/** The name of an embedded struct, and a pattern for its fields. */
type Embedded = readonly [name: string, fields: RegExp];

const REFERENCE: Embedded = ['LocalObjectReference', /^name$/];
const RULE: Embedded = ['Rule', /^(apiGroups|apiVersions|resources|scope)$/];
const DEVICE: Embedded = ['DeviceConfiguration', /^opaque$/];

/** The structs that Go embeds in others, from the outside in. */
const EMBEDDED: Readonly<Record<string, readonly Embedded[]>> = {
  'v1.ConfigMapEnvSource': [REFERENCE],
  'v1.ConfigMapKeySelector': [REFERENCE],
  'v1.ConfigMapProjection': [REFERENCE],
  'v1.ConfigMapVolumeSource': [REFERENCE],
  'v1.DeviceAllocationConfiguration': [DEVICE],
  'v1.DeviceClaimConfiguration': [DEVICE],
  'v1.DeviceClassConfiguration': [DEVICE],
  'v1.EphemeralContainer': [['EphemeralContainerCommon', /^(?!targetContainerName$)/]],
  'v1.IngressRule': [['IngressRuleValue', /^http$/]],
  'v1.NamedRuleWithOperations': [['RuleWithOperations', /^(?!resourceNames$)/], RULE],
  'v1.Probe': [['ProbeHandler', /^(exec|httpGet|tcpSocket|grpc)$/]],
  'v1.RuleWithOperations': [RULE],
  'v1.SecretEnvSource': [REFERENCE],
  'v1.SecretKeySelector': [REFERENCE],
  'v1.SecretProjection': [REFERENCE],
  'v1.Volume': [['VolumeSource', /^(?!name$)/]],
};

const OF_VOLUME = new Set(['claimRef', 'nodeAffinity']);

/** Returns the embedded structs that a field belongs to. Their names appear in the paths of Go's errors. */
export function embeddedNames(s: Struct, field: string): readonly string[] {
  if (s.go === 'v1.PersistentVolumeSpec' && s.fields[field]?.type === 'struct')
    return OF_VOLUME.has(field) ? [] : ['PersistentVolumeSource'];
  return (EMBEDDED[s.go] ?? []).filter(([, fields]) => fields.test(field)).map(([name]) => name);
}
