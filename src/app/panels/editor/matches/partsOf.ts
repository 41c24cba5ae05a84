import { templatePath } from '../../../../engine/api/helpers/podTemplate.ts';
import type { ObjectPart } from '../../../base/stores/matchStore.ts';
import { entryAt, entryPath, rootOf, scalarAt, type YamlEntry } from '../writing/scanYaml.ts';

/** Returns the name and the port of the route's backend that an entry belongs to. */
export function backendAround(entry: YamlEntry): readonly YamlEntry[] {
  const { parent } = entry;
  if (!parent) return [];
  if (parent.key !== 'backendRefs' && !/^(?:backend|defaultBackend)$/.test(entry.key))
    return backendAround(parent);
  const backend = entryAt(entry, 'service') ?? entry;
  const port = entryAt(backend, 'port');
  return [entryAt(backend, 'name'), port?.children[0] ?? port].flatMap((one) => one ?? []);
}

/** Returns what the diagram shows of an entry. A Service's `port` is also its `targetPort` if it has none. */
export function partsOf(entry: YamlEntry): readonly Omit<ObjectPart, 'key'>[] {
  const { key, value: text, parent } = entry;
  if (!parent || entry.children.length > 0) return [];
  const within = entryPath(parent).join('.');
  const template = templatePath(scalarAt(rootOf(entry), 'kind'));
  if (within === 'metadata' && key === 'name') return [{ is: 'name', text }];
  if (/^(?:data|stringData|binaryData)$/.test(within)) return [{ is: 'key', text: key }];
  if (template && within === [...template, 'metadata', 'labels'].join('.'))
    return [{ is: 'label', text: `${key}=${text}` }];
  if (/^spec\.selector(?:\.matchLabels)?$|\.podSelector\.matchLabels$/.test(within))
    return [{ is: 'selector', text: `${key}=${text}` }];
  if (/^spec\.ports\.\d+$/.test(within)) {
    if (key === 'name') return [{ is: 'port', text: scalarAt(parent, 'port') }];
    if (key !== 'port' && key !== 'targetPort') return [];
    const own = { is: key, text } as const;
    return entryAt(parent, 'targetPort') ? [own] : [own, { is: 'targetPort', text }];
  }
  if (key === 'containerPort') return [{ is: key, text }];
  const named = key === 'name' && scalarAt(parent, 'containerPort');
  if (named) return [{ is: 'containerPort', text: named }];
  const backend = backendAround(entry);
  if (!backend.includes(entry)) return [];
  return [{ is: 'backend', text: backend.map(({ value }) => value).join(':') }];
}
