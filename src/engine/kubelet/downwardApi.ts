import type { Pod } from '../api/core/pod/fields.ts';
import { milliValue, quantityValue } from '../api/quantity.ts';
import { allocatableOf } from './allocatable.ts';
import type { MachineFacts } from './MachineFacts.ts';
import { containerNamed } from './podSpec.ts';

/** A reference to a field of a Pod or to a resource of one of its containers. */
interface DownwardSource {
  readonly fieldRef?: { readonly fieldPath?: string };
  readonly resourceFieldRef?: {
    readonly containerName?: string;
    readonly resource?: string;
    readonly divisor?: string;
  };
}

/** A Pod with what only its node can add. */
export interface PodOnNode {
  readonly pod: Pod;
  readonly facts: MachineFacts;
  readonly podIP?: string;
}

type Quantities = Readonly<Record<string, string>> | undefined;

function pairs(map: Readonly<Record<string, string>> = {}): string {
  const keys = Object.keys(map).sort();
  return keys.map((key) => `${key}=${JSON.stringify(map[key])}`).join('\n');
}

/** Models: pkg/fieldpath */
function fieldText(path: string, { pod, facts, podIP }: PodOnNode): string {
  const m = /^metadata\.(labels|annotations)(?:\['(.+)'\])?$/.exec(path);
  if (m) {
    const map = pod.metadata?.[m[1] as 'labels' | 'annotations'] ?? {};
    return m[2] === undefined ? pairs(map) : Object.hasOwn(map, m[2]) ? map[m[2]]! : '';
  }
  const simple: Readonly<Record<string, string | undefined>> = {
    'metadata.name': pod.metadata?.name,
    'metadata.namespace': pod.metadata?.namespace,
    'metadata.uid': pod.metadata?.uid,
    'spec.nodeName': pod.spec?.nodeName,
    'spec.serviceAccountName': pod.spec?.serviceAccountName,
    'status.podIP': podIP || facts.ip,
    'status.hostIP': facts.ip,
  };
  return simple[path.replace(/IPs$/, 'IP')] ?? '';
}

/**
 * Returns the text of a downward API reference. A resource is divided by the divisor and rounded
 * up; a missing limit is the Pod's, else what the node can allocate.
 * Models: pkg/api/v1/resource ExtractContainerResourceValue
 */
export function downwardText(source: DownwardSource, on: PodOnNode, container = ''): string {
  if (source.fieldRef) return fieldText(source.fieldRef.fieldPath ?? '', on);
  const { containerName, resource = '', divisor } = source.resourceFieldRef ?? {};
  const [kind, name = ''] = resource.split('.') as ['limits' | 'requests', string?];
  const value = name === 'cpu' ? milliValue : quantityValue;
  const own = containerNamed(on.pod, containerName || container)?.resources?.[kind];
  const outer = kind === 'limits' ? [on.pod.spec?.resources?.limits, allocatableOf(on.facts)] : [];
  const amount = [own, ...outer].map((list) => value((list as Quantities)?.[name])).find(Boolean);
  return String(Math.ceil((amount ?? 0) / (value(divisor) || value('1'))));
}
