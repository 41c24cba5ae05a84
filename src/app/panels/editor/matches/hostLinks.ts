import type { JsonSchema } from '../../../../engine/api/fields/jsonSchema.ts';
import type { PodTemplate } from '../../../../engine/api/helpers/podTemplate.ts';
import { mentionsOf } from '../../../../engine/runtime/calls/mentions.ts';
import { serviceNamed } from '../../../../engine/runtime/calls/serviceNamed.ts';
import { base64Encode } from '../../../../engine/go/base64.ts';
import { templates } from '../writing/references.ts';
import { entryAt, ITEM, scalarAt, type YamlEntry } from '../writing/scanYaml.ts';
import { fieldBelow, type SchemaField, schemaField } from '../writing/schemaField.ts';
import type { Link } from './Link.ts';
import type { Manifests } from './Manifests.ts';

/** Returns an entry as data with the lists and maps that the engine expects, however little is written. */
function shaped(schema: JsonSchema, entry: YamlEntry, field: SchemaField): unknown {
  const { type } = field.schema;
  if (type !== 'array' && type !== 'object') return entry.value;
  const pairs = entry.children.flatMap((child) => {
    const inner = fieldBelow(schema, field, child.key);
    return inner ? [[child.key, shaped(schema, child, inner)] as const] : [];
  });
  return type === 'array' ? pairs.map(([, value]) => value) : Object.fromEntries(pairs);
}

/** A key leaves the entries of the other documents as they are. */
const shapedTemplates = new WeakMap<YamlEntry, PodTemplate>();

function asTemplate(schema: JsonSchema, pod: YamlEntry): PodTemplate {
  if (!shapedTemplates.has(pod)) {
    const field = schemaField(schema, pod);
    shapedTemplates.set(pod, (field ? shaped(schema, pod, field) : {}) as PodTemplate);
  }
  return shapedTemplates.get(pod)!;
}

/** Returns what the search for hosts reads of a Service, a ConfigMap or a Secret. */
function asStored(root: YamlEntry) {
  const pairs = (name: string, encode: (text: string) => string) =>
    (entryAt(root, name)?.children ?? []).map(({ key, value }) => [key, encode(value)] as const);
  const plain = pairs('stringData', base64Encode);
  return {
    kind: scalarAt(root, 'kind'),
    data: Object.fromEntries([...pairs('data', String), ...plain]),
    spec: { clusterIP: scalarAt(root, 'spec', 'clusterIP') },
  };
}

/** Returns where a value has a host, or -1. A URL's scheme and user may be the same word. */
export function hostOffset(value: string, host: string): number {
  const words = [...value.toLowerCase().matchAll(/[\w.-]+/g)].filter(([word]) => word === host);
  const after = (mark: string) => words.find(({ index }) => value.endsWith(mark, index));
  return (after('@') ?? after('//') ?? words[0])?.index ?? -1;
}

/** Returns whether an entry can be an end of a link to a host. */
export function concernsHosts({ key, parent }: YamlEntry): boolean {
  if (key === 'value' || key === ITEM || /^(?:data|stringData)$/.test(parent!.key)) return true;
  return key === 'name' && scalarAt(parent!.parent, 'kind') === 'Service';
}

/** Returns the links from the hosts in variables and arguments to their Services. */
export function hostLinks(all: Manifests): readonly Link[] {
  const { schema, facts } = all.sources;
  const objects = { get: (key: string) => all.get(key) && asStored(all.get(key)!) };
  return templates(all.roots).flatMap((pod) => {
    const namespace = all.namespaceOf(pod);
    const template = asTemplate(schema, pod);
    return mentionsOf(objects, namespace, template).flatMap(({ host, holder, field }): Link[] => {
      const root = holder ? all.get(holder) : entryAt(pod, 'spec');
      const place = entryAt(root, 'stringData', ...field.slice(1)) ?? entryAt(root, ...field);
      const from =
        place && [place, ...place.children].find(({ value }) => hostOffset(value, host) >= 0);
      const found = serviceNamed(objects, host, namespace);
      const call = facts?.calls.find(({ service }) => service === `Service/${namespace}/${host}`);
      const key = found || (call?.missing?.meant ?? '');
      const to = key.startsWith('Service/') && entryAt(all.get(key), 'metadata', 'name');
      return from && to
        ? [{ from, to, host, is: 'name', state: found ? 'matches' : 'differs' }]
        : [];
    });
  });
}
