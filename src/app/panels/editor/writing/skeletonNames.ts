import { templates } from './references.ts';
import { pick, scalarAt, type YamlEntry } from './scanYaml.ts';

/** What skeletons say about the objects that they refer to. */
export interface SkeletonNames {
  readonly workload: string;
  /** The labels of that workload's Pods. */
  readonly labels: readonly (readonly [key: string, value: string])[];
  readonly containerPort: string;
  readonly scalable: { readonly kind: string; readonly name: string };
  readonly service: string;
  readonly servicePort: string;
  readonly gateway: string;
  readonly role: string;
  readonly account: string;
}

/** Other characters have a meaning in a skeleton, or need quotes. */
const isPlain = (text: string): boolean => /^\w[\w./-]*$/.test(text);

const valueIn = (entry: YamlEntry | undefined, path: string): string | undefined =>
  pick(entry ? [entry] : [], path)
    .map(({ value }) => value)
    .find(isPlain);

const nameOf = (object: YamlEntry | undefined) => valueIn(object, 'metadata.name');

/** Takes each name from the first of the user's objects that has its kind. Without one, the skeletons fit each other. */
export function skeletonNames(objects: readonly YamlEntry[]): SkeletonNames {
  const named = objects.filter(nameOf);
  const first = (...kinds: readonly string[]) =>
    named.find((object) => kinds.includes(scalarAt(object, 'kind')));
  const labelsOf = (object: YamlEntry | undefined) =>
    pick(templates(object ? [object] : []), 'metadata.labels')
      .flatMap(({ children }) => children)
      .flatMap(({ key, value }) => (isPlain(key) && isPlain(value) ? [[key, value] as const] : []));
  const selectable = named.find((object) => labelsOf(object).length > 0);
  const owner = selectable ?? named.find((object) => templates([object]).length > 0);
  const workload = nameOf(owner) ?? 'web';
  const [pod] = templates(owner ? [owner] : []);
  const [service, scalable] = [first('Service'), first('Deployment', 'StatefulSet')];
  return {
    workload,
    labels: selectable ? labelsOf(selectable) : [['app', workload]],
    containerPort: valueIn(pod, 'spec.containers.ports.containerPort') ?? '80',
    scalable: { kind: valueIn(scalable, 'kind') ?? 'Deployment', name: nameOf(scalable) ?? 'web' },
    service: nameOf(service) ?? workload,
    servicePort: valueIn(service, 'spec.ports.port') ?? '80',
    gateway: nameOf(first('Gateway')) ?? 'web',
    role: nameOf(first('Role')) ?? 'reader',
    account: nameOf(first('ServiceAccount')) ?? 'web',
  };
}
