import type { Pod } from '../../api/core/pod/fields.ts';
import { base64Text } from '../../go/base64.ts';
import { expand } from '../expand.ts';
import type { ObjectReader } from './ObjectLookup.ts';
import { containersOf, mountedSources } from './podSources.ts';

type PodSpec = NonNullable<Pod['spec']>;
type Container = NonNullable<PodSpec['containers']>[number];

type FieldPath = readonly (string | number)[];

/** A text that a Pod's programs get, and where it is written. */
export interface PodText {
  readonly how: 'env' | 'args' | 'file' | 'annotation' | 'image';
  /** The variable, the path of the mounted file, `args`, `command` or `calls`. */
  readonly where: string;
  readonly container: string;
  /** The ConfigMap or Secret that holds the text; '' for the Pod's spec. */
  readonly holder: string;
  /** The field in the holder, or in the Pod's spec: `['containers', 0, 'env', 2, 'value']`. That of an annotation begins at the Pod. */
  readonly field: FieldPath;
  readonly text: string;
}

/** The variables that Services add. */
type Links = Readonly<Record<string, string>>;

type Value = Pick<PodText, 'holder' | 'field' | 'text'>;

/** Returns the values of a ConfigMap or Secret by key. */
function valuesOf(objects: ObjectReader, holder: string): ReadonlyMap<string, Value> {
  const { data = {} } = (objects.get(holder) ?? {}) as { data?: Record<string, string> };
  const decode = holder.startsWith('Secret/') ? base64Text : String;
  return new Map(
    Object.entries(data).map(([key, v]) => [
      key,
      { holder, field: ['data', key], text: decode(v) },
    ]),
  );
}

function variablesOf(
  objects: ObjectReader,
  namespace: string,
  { container: c, field: at }: { readonly container: Container; readonly field: FieldPath },
  links: Links,
) {
  const read = (isSecret: boolean, name = '') =>
    valuesOf(objects, `${isSecret ? 'Secret' : 'ConfigMap'}/${namespace}/${name}`);
  const variables = new Map<string, Value>();
  for (const { prefix = '', configMapRef, secretRef } of c.envFrom ?? []) {
    const values = read(secretRef !== undefined, (secretRef ?? configMapRef)?.name);
    for (const [key, value] of values) variables.set(prefix + key, value);
  }
  (c.env ?? []).forEach(({ name = '', value = '', valueFrom }, i) => {
    const ref = valueFrom?.secretKeyRef ?? valueFrom?.configMapKeyRef;
    const held = ref && read(ref === valueFrom?.secretKeyRef, ref.name).get(ref.key ?? '');
    if (ref?.optional && !held) return;
    const isNamespace = valueFrom?.fieldRef?.fieldPath === 'metadata.namespace';
    const text = isNamespace ? namespace : expanded(value, variables, links);
    variables.set(name, held ?? { holder: '', field: [...at, 'env', i, 'value'], text });
  });
  return variables;
}

function expanded(text: string, variables: ReadonlyMap<string, Value>, links: Links): string {
  if (!text.includes('$(')) return text;
  const own = [...variables].map(([name, v]) => [name, v.text] as const);
  return expand(text, { ...links, ...Object.fromEntries(own) });
}

function filesOf(objects: ObjectReader, namespace: string, spec: PodSpec, c: Container) {
  return mountedSources(spec, c, namespace).flatMap(({ object, items, path, subPath }) =>
    [...valuesOf(objects, object)].flatMap(([key, value]) => {
      const file = items ? items.find((item) => item.key === key)?.path : key;
      if (file === undefined || (subPath !== '' && subPath !== file)) return [];
      return { ...value, where: subPath === '' ? `${path.replace(/\/$/, '')}/${file}` : path };
    }),
  );
}

/** Returns the variables, arguments and mounted files of a Pod's containers, as they are now. References to `links` are expanded too. */
export function podTexts(
  objects: ObjectReader,
  namespace: string,
  spec: PodSpec,
  links: Links = {},
): PodText[] {
  return containersOf(spec).flatMap(({ container: c, field }) => {
    const container = c.name ?? '';
    const variables = variablesOf(objects, namespace, { container: c, field }, links);
    const env = [...variables].map(([where, v]): PodText => ({
      ...v,
      how: 'env',
      where,
      container,
    }));
    const args = (['command', 'args'] as const).flatMap((where): PodText[] => {
      const text = expanded((c[where] ?? []).join(' '), variables, links);
      return [{ how: 'args', where, container, holder: '', field: [...field, where], text }];
    });
    const files = filesOf(objects, namespace, spec, c).map((f): PodText => ({
      ...f,
      how: 'file',
      container,
    }));
    return [...env, ...args, ...files].filter(({ text }) => text !== '');
  });
}
