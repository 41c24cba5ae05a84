import { writtenObjects } from '../../../../clients/kubectl/apply/fieldPlace.ts';
import { manifestObjects } from '../../../../clients/kubectl/manifest/manifestObjects.ts';
import type { ProjectFiles } from '../../../../course/lessons/project.ts';

/** An object in a project's files. Its `namespace` is empty if its kind has none. */
export interface Written {
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  readonly file: string;
  readonly object: object;
}

/** A name goes into a command for the learner's own computer, so only a valid one is taken. */
export function isName(name: unknown): name is string {
  return typeof name === 'string' && /^[a-z0-9][a-z0-9.-]*$/.test(name);
}

/** Returns the objects of known kinds that have valid names. */
export function objectsIn(files: ProjectFiles): readonly Written[] {
  return Object.entries(files).flatMap(([file, text]) =>
    [...writtenObjects(text, 'default').values()].flatMap(({ info }) => {
      const { namespace, name, object } = info;
      const { kind, namespaced } = info.kind;
      const isValid = /^\w+$/.test(kind) && isName(name) && (!namespaced || isName(namespace));
      return isValid ? { kind, namespace, name, file, object } : [];
    }),
  );
}

/** Returns the names of all objects, also of those whose kind is not known yet. */
export function namesIn(files: ProjectFiles): readonly unknown[] {
  return Object.values(files).flatMap((text) => {
    const { infos, unusable } = manifestObjects(text, 'STDIN', {
      namespace: 'default',
      enforce: false,
    });
    const others = unusable.map(({ doc }) => doc.value);
    return [...infos.map(({ name }) => name), ...valuesOf('name', valuesOf('metadata', others))];
  });
}

/** Returns the values of a field at any depth. The files may not be valid manifests. */
export function valuesOf(field: string, within: unknown): readonly unknown[] {
  if (typeof within !== 'object' || !within) return [];
  return Object.entries(within).flatMap(([key, value]) =>
    key === field ? [value] : valuesOf(field, value),
  );
}
