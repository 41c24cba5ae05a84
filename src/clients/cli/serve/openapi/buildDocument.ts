import type { Definition } from '../../../../engine/api/apiextensions/customresourcedefinition/fields.ts';
import { isEstablished } from '../../../../engine/api/apiextensions/definitionState.ts';
import type { Kind } from '../../../../engine/api/Kind.ts';
import { apiVersionOf } from '../../../../engine/api/Kind.ts';
import { ALTERNATIVES, KINDS } from '../../../../engine/api/kinds.ts';
import { version as versionResponse } from '../../../../engine/apiserver/version.ts';
import { messageName } from '../protobuf/messages.ts';
import { customSchema } from './customSchema.ts';
import type { Schema } from './Schemas.ts';
import { schemaName, Schemas } from './Schemas.ts';

/** A kind in one version. */
export interface Published extends Pick<
  Kind,
  'group' | 'version' | 'kind' | 'resource' | 'namespaced'
> {
  readonly name: string;
  readonly isCustom: boolean;
  readonly schema: (schemas: Schemas) => Schema;
}

const GVK = 'x-kubernetes-group-version-kind';
const WRITE = ['dryRun', 'fieldManager', 'fieldValidation'];
const LIST = ['continue', 'fieldSelector', 'labelSelector', 'limit', 'resourceVersion', 'watch'];
const PARAMETER_TYPES: Readonly<Record<string, string>> = {
  limit: 'integer',
  watch: 'boolean',
  force: 'boolean',
};
const PATCHES = ['apply-patch+yaml', 'json-patch+json', 'merge-patch+json'];

/** Returns the built-in kinds and those of the definitions. */
export function publishedKinds(definitions: readonly Definition[]): readonly Published[] {
  const builtIn = [...KINDS, ...ALTERNATIVES.map((a) => ({ ...a.stored, ...a }))].map(
    (k): Published => {
      const message = messageName(apiVersionOf(k), k.kind);
      return {
        ...k,
        name: schemaName(message),
        isCustom: false,
        schema: (s) => s.struct(k.fields, message),
      };
    },
  );
  const custom = definitions.filter(isEstablished).flatMap(({ spec = {} }) => {
    const { group = '', names: { kind = '', plural: resource = '' } = {}, versions = [] } = spec;
    return versions
      .filter((v) => v.served)
      .map(({ name: version = '', schema }): Published => ({
        group,
        version,
        kind,
        resource,
        namespaced: spec.scope === 'Namespaced',
        name: [...group.split('.').reverse(), version, kind].join('.'),
        isCustom: true,
        schema: (s) => customSchema((schema?.openAPIV3Schema ?? {}) as Schema, s),
      }));
  });
  return [...builtIn, ...custom];
}

/** Returns the path of a kind's group and version: `apis/apps/v1`. */
export function versionPath(k: Published): string {
  return `${k.group === '' ? 'api' : 'apis'}/${apiVersionOf(k)}`;
}

function pathsOf(k: Published, schemas: Schemas): Readonly<Record<string, object>> {
  const gvk = { group: k.group, kind: k.kind, version: k.version };
  const one = schemas.define(k.name, () => k.schema(schemas));
  schemas.byName[k.name] = { ...schemas.byName[k.name], [GVK]: [gvk] };
  const list = schemas.define(`${k.name}List`, () => ({
    ...schemas.list(one),
    [GVK]: [{ ...gvk, kind: `${k.kind}List` }],
  }));
  const v2 = schemas.version === 2;
  const parameter = (name: string, place: string): object => {
    const schema = { type: PARAMETER_TYPES[name] ?? 'string' };
    return { name, in: place, required: place === 'path', ...(v2 ? schema : { schema }) };
  };
  const operation = (
    action: string,
    query: readonly string[],
    bodies: readonly string[] = [],
  ): object => {
    const schema = action === 'list' ? list : action === 'delete' ? { type: 'object' } : one;
    const body = { schema: action === 'patch' ? { type: 'object' } : one };
    const consumes = bodies.map((type) => `application/${type}`);
    const parameters = query.map((name) => parameter(name, 'query'));
    const input = v2
      ? {
          consumes,
          parameters: [...parameters, { name: 'body', in: 'body', required: true, ...body }],
        }
      : {
          requestBody: {
            required: true,
            content: Object.fromEntries(consumes.map((type) => [type, body])),
          },
        };
    const ok = {
      description: 'OK',
      ...(v2 ? { schema } : { content: { 'application/json': { schema } } }),
    };
    return {
      parameters,
      ...(bodies.length > 0 && input),
      responses: { 200: ok },
      'x-kubernetes-action': action,
      [GVK]: gvk,
    };
  };
  const scope = k.namespaced ? [parameter('namespace', 'path')] : [];
  const collection = `/${versionPath(k)}${k.namespaced ? '/namespaces/{namespace}' : ''}/${k.resource}`;
  return {
    [`/${versionPath(k)}/${k.resource}`]: { get: operation('list', LIST) },
    [collection]: {
      parameters: scope,
      get: operation('list', LIST),
      post: operation('post', WRITE, ['json']),
    },
    [`${collection}/{name}`]: {
      parameters: [parameter('name', 'path'), ...scope],
      get: operation('get', []),
      put: operation('put', WRITE, ['json']),
      delete: operation('delete', ['dryRun', 'propagationPolicy']),
      patch: operation(
        'patch',
        [...WRITE, 'force'],
        k.isCustom ? PATCHES : [...PATCHES, 'strategic-merge-patch+json'],
      ),
    },
  };
}

/** Builds the OpenAPI document of some kinds. It has no paths of subresources. */
export function buildDocument(version: 2 | 3, kinds: readonly Published[]): object {
  const schemas = new Schemas(version);
  const paths = Object.fromEntries(kinds.flatMap((k) => Object.entries(pathsOf(k, schemas))));
  const { gitVersion } = versionResponse('/version')!.body as { gitVersion: string };
  const info = { title: 'Kubernetes', version: gitVersion };
  if (version === 2) return { swagger: '2.0', info, paths, definitions: schemas.byName };
  return { openapi: '3.0.0', info, paths, components: { schemas: schemas.byName } };
}
