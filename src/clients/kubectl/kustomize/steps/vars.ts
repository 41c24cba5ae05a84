import { attempt, BuildError, notModelled } from '../BuildError.ts';
import type { FieldSpec, Var } from '../config/Kustomization.ts';
import type { Resource } from '../Resource.ts';
import type { NamedGvk } from '../ResourceId.ts';
import { groupVersion, gvkText } from '../ResourceId.ts';
import { lookUp, splitFieldPath } from '../tree/fieldPath.ts';
import type { Tree } from '../tree/Tree.ts';
import { checkSize, isNull, Mapping, Scalar } from '../tree/Tree.ts';
import { toJson } from '../tree/treeJson.ts';
import { visitFields } from './visitFields.ts';

function objectOf({ objref = {} }: Var): NamedGvk {
  if (!objref.apiVersion) return objref;
  const { group, version } = groupVersion(objref.apiVersion);
  return { ...objref, version, group: group || (objref.group ?? '') };
}

const pathOf = (v: Var): string => v.fieldref?.fieldPath || 'metadata.name';

const varText = (v: Var): string => `{${v.name ?? ''} ${gvkText(objectOf(v))} {${pathOf(v)}}}`;

/** Notes each var of a kustomization in the resource that it reads from. */
export function bindVars(all: readonly Resource[], vars: readonly Var[]): void {
  for (const v of vars) {
    const wanted = objectOf(v);
    const found = all.filter((r) =>
      r.ids.some(
        (id) =>
          id.name === wanted.name &&
          gvkText(id) === gvkText(wanted) &&
          (!wanted.namespace || id.scope === wanted.namespace),
      ),
    );
    if (found.length > 1) {
      throw new BuildError(
        `found ${found.length} resId matches for var ${varText(v)} (unable to disambiguate)`,
      );
    }
    found[0]?.vars.push(v.name ?? '');
  }
}

/** Returns the vars of both lists, and refuses a repeated name. */
export function mergeVars(old: readonly Var[], added: readonly Var[]): Var[] {
  const seen = new Set<string>();
  const repeated = [...old, ...added].find((v) => seen.size === seen.add(v.name ?? '').size);
  if (repeated) throw new BuildError(`var '${repeated.name}' already encountered`);
  return [...old, ...added];
}

/** Returns a node with numbers and booleans in their usual spelling. */
function normalized(node: Tree | undefined): Tree | undefined {
  if (!(node instanceof Scalar)) return node;
  if (!/int|float|bool/.test(node.tag ?? '')) return new Scalar(node.text, 'str');
  const isDecimal = node.tag === 'int' && /^\d+$/.test(node.text);
  const text = isDecimal ? BigInt(node.text) : (toJson(new Scalar(node.text, node.tag)) as number);
  return new Scalar(String(text), node.tag);
}

function valueOf(all: readonly Resource[], v: Var): Tree {
  const source = all.find((r) => r.vars.includes(v.name ?? ''));
  if (!source) {
    throw new BuildError(
      `var '${varText(v)}' cannot be mapped to a field in the set of known resources`,
    );
  }
  const path = splitFieldPath(pathOf(v)).flatMap((p) => /^(.*)\[(\d+)\]$/.exec(p)?.slice(1) ?? p);
  const node = attempt(() => normalized(lookUp(source.tree, path)));
  if (!node || node instanceof BuildError) {
    throw new BuildError(
      `field specified in var '${varText(v)}' not found in corresponding resource`,
    );
  }
  return node;
}

/** Expands `$(NAME)` and `$$`. A text that is only a reference takes the type of the value. */
function expand(node: Scalar, find: (name: string) => Scalar | undefined): void {
  const whole = /^\$\(([^)]*)\)$/.exec(node.text)?.[1];
  const value = whole === undefined ? undefined : find(whole);
  const end = node.text.lastIndexOf(')') + 1;
  const text =
    node.text
      .slice(0, end)
      .replace(/\$\$|\$\(([^)]*)\)/g, (all, name?: string) =>
        name === undefined ? '$' : (find(name)?.text ?? all),
      ) + node.text.slice(end).replaceAll('$$', '$');
  node.assign(text, value?.tag ?? 'str');
  node.style = 'plain';
}

/** Expands vars in the fields that may have them. Returns the names of those that nothing used. */
export function expandVars(
  all: readonly Resource[],
  vars: readonly Var[],
  specs: readonly FieldSpec[],
): string[] {
  if (vars.length === 0) return [];
  const sorted = vars.toSorted((a, b) => ((a.name ?? '') < (b.name ?? '') ? -1 : 1));
  const values = new Map(sorted.map((v) => [v.name ?? '', valueOf(all, v)]));
  const unused = new Set(values.keys());
  const find = (name: string): Scalar | undefined => {
    const value = values.get(name);
    unused.delete(name);
    if (!value || value instanceof Scalar) return value;
    throw notModelled(
      `the var ${name}, whose value is a map or list; kustomize leaves it as it is`,
    );
  };
  const visit = (node: Tree): void => {
    if (isNull(node)) return;
    for (const item of node instanceof Mapping ? node.values() : [node].flat()) {
      if (item instanceof Scalar && item.isString) expand(item, find);
      else if (Array.isArray(node)) throw new BuildError('invalid value type expect a string');
    }
  };
  for (const r of all) {
    visitFields(r, specs, { visit });
    checkSize(r.tree);
  }
  return [...unused];
}
