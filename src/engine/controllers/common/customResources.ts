import type { Definition } from '../../api/apiextensions/customresourcedefinition/fields.ts';
import { isEstablished } from '../../api/apiextensions/definitionState.ts';
import type { Kind } from '../../api/Kind.ts';

/** The names of a resource, as plain data. */
export type ResourceNames = Pick<Kind, 'group' | 'version' | 'resource' | 'kind' | 'namespaced'>;

/** Returns the custom resources that are served, each in one version. */
export function customResources(definitions: readonly Definition[]): readonly ResourceNames[] {
  return definitions.filter(isEstablished).flatMap(({ spec = {} }) => {
    const version = spec.versions?.find((v) => v.served)?.name;
    const { plural: resource = '', kind = '' } = spec.names ?? {};
    const namespaced = spec.scope === 'Namespaced';
    return version ? [{ group: spec.group ?? '', version, resource, kind, namespaced }] : [];
  });
}
