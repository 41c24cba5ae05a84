import type { Kind } from '../../../api/Kind.ts';
import { apiVersionOf } from '../../../api/Kind.ts';
import { matchKind } from '../../../api/kindNames.ts';
import { KINDS } from '../../../api/kinds.ts';
import type { KubeObject } from '../../../api/meta/ObjectMeta.ts';
import { apiPath } from '../../../api/apiPath.ts';
import { NotModelled } from '../../../shell/ToolError.ts';
import type { InClusterCall } from './InClusterCall.ts';
import { Failure } from './InClusterCall.ts';

/** One kind, with the names of a command line. */
export interface Target {
  readonly kind: Kind;
  readonly names: readonly string[];
}

/** Parses `TYPE [NAME…]` and `TYPE/NAME…`. */
export function parseTarget(words: readonly string[]): Target {
  if (words.length === 0) throw new Failure('error: Required resource not specified.');
  const pairs = words.map((word) => word.split('/'));
  const hasTypes = words[0]!.includes('/');
  const types = hasTypes ? pairs.map(([type]) => type!) : [words[0]!];
  const [kind, ...others] = new Set(types.map((type) => matchKind(KINDS, type)));
  if (!kind || others.length > 0)
    throw new NotModelled(
      `"${types.join()}" for kubectl in a Pod, which takes one built-in resource type`,
    );
  const names = hasTypes ? pairs.map(([, name]) => name ?? '') : words.slice(1);
  if (names.includes('')) throw new Failure('error: resource name may not be empty');
  return { kind, names };
}

/** Returns the paths of the named objects, or that of the selected list. */
export function pathsOf(
  { o, namespace }: InClusterCall,
  { kind, names }: Target,
): readonly string[] {
  const [labels, fields] = ['l', 'field-selector'].map((name) =>
    encodeURIComponent(o.value(name) ?? ''),
  );
  if (names.length === 0)
    return [`${apiPath(kind, namespace)}?labelSelector=${labels}&fieldSelector=${fields}`];
  if (labels || fields)
    throw new Failure('error: name cannot be provided when a selector is specified');
  if (kind.namespaced && namespace === '')
    throw new Failure('error: a resource cannot be retrieved by name across all namespaces');
  return names.map((name) => apiPath(kind, namespace, name));
}

/** Reads the objects of a target, without their managed fields. */
export function readObjects(call: InClusterCall, target: Target): readonly KubeObject[] {
  const type = { apiVersion: apiVersionOf(target.kind), kind: target.kind.kind };
  return pathsOf(call, target)
    .flatMap((path) => {
      const body = call.json(path) as (KubeObject & { items?: KubeObject[] }) | undefined;
      return body?.items ?? body ?? [];
    })
    .map((object) => {
      const { managedFields: _, ...metadata } = object.metadata!;
      return { ...object, ...type, metadata };
    });
}

/** Returns the objects that a command changes. Named ones are not read. */
export function changedObjects(call: InClusterCall, target: Target) {
  const { o, namespace: own } = call;
  const { kind, names } = target;
  const selects = ['l', 'field-selector', 'all'].some((name) => o.has(name));
  if (names.length === 0 && !selects)
    throw new Failure('error: resource(s) were provided, but no name was specified');
  const all =
    selects || own === ''
      ? readObjects(call, target).map((x) => x.metadata!)
      : names.map((name) => ({ name, namespace: own }));
  if (all.length === 0) call.stdout += 'No resources found\n';
  return all.map(({ name = '', namespace = '' }) => ({
    name,
    namespace,
    path: apiPath(kind, namespace, name),
  }));
}
