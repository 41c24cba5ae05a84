import type { Kind } from '../api/Kind.ts';
import { apiVersionOf, kind } from '../api/Kind.ts';
import { kindOfObject } from '../api/kinds.ts';
import { kindStruct } from '../api/meta/ObjectMeta.ts';
import type { Requests } from './requests.ts';

const EVERYTHING = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList';

interface Resource {
  readonly resource?: string;
  readonly responseKind?: { readonly kind?: string };
  readonly singularResource?: string;
  readonly shortNames?: readonly string[];
  readonly categories?: readonly string[];
  readonly scope?: string;
}

interface Group {
  readonly metadata?: { readonly name?: string };
  readonly versions?: readonly { version: string; resources?: readonly Resource[] }[];
}

/** What discovery says about a resource, as plain data. */
export interface Discovered extends Resource {
  readonly group: string;
  readonly version: string;
}

/** Returns the resources below some paths that are not built in. */
export function* discover(paths: readonly string[]): Requests<readonly Discovered[]> {
  const found: Discovered[] = [];
  for (const path of paths) {
    const list = yield { method: 'GET', path, headers: { accept: EVERYTHING } };
    for (const { metadata, versions } of (list as { items?: Group[] }).items ?? [])
      for (const { version, resources } of versions ?? [])
        found.push(
          ...(resources ?? []).map((r) => ({ ...r, group: metadata?.name ?? '', version })),
        );
  }
  return found.filter((r) => !kindOfObject(apiVersionOf(r), r.responseKind?.kind ?? ''));
}

export function discoveredKind(found: Discovered): Kind {
  const { group, version, resource = '', shortNames = [], categories = [] } = found;
  const name = found.responseKind?.kind ?? '';
  return kind({
    group,
    version,
    kind: name,
    resource,
    singular: found.singularResource ?? '',
    shortNames,
    categories,
    namespaced: found.scope === 'Namespaced',
    fields: kindStruct(name, {}),
    validateName: () => [],
    custom: {
      place: `${group}/${resource}`,
      listKind: `${name}List`,
      read: (stored) => stored,
      decode: (value) => ({ value, unknown: [], error: undefined }),
    },
  });
}

/** Returns the built-in or discovered kind that an object names. */
export function kindWith(
  discovered: readonly Kind[],
  apiVersion: string,
  name: string,
): Kind | undefined {
  const own = kindOfObject(apiVersion, name);
  return own ?? discovered.find((k) => k.kind === name && apiVersionOf(k) === apiVersion);
}
