import { isMistyped } from '../../engine/api/helpers/isSlip.ts';
import type { KubeObject } from '../../engine/api/meta/ObjectMeta.ts';
import { kindNamed } from '../../clients/kubectl/resources/resourceTypes.ts';
import type { Results } from './conditions.ts';
import type { Finding } from './findings.ts';
import type { Check } from './Lesson.ts';
import type { Variables } from './variables.ts';
import { fill } from './variables.ts';

interface Named {
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
}

const keyOf = ({ kind, namespace, name }: Named): string => `${kind}/${namespace}/${name}`;

function named({ kind = '', metadata }: KubeObject): Named {
  return { kind, namespace: metadata?.namespace ?? '', name: metadata?.name ?? '' };
}

/** Returns the keys by which a task remembers the objects that it began with. */
export function rememberedKeys(objects: readonly KubeObject[]): readonly string[] {
  return objects.map(named).map(keyOf);
}

/** Returns the objects that a check names and cannot pass without. */
function neededBy(check: Check, vars: Variables): readonly Named[] {
  const { get = check.ready, request, from, fails } = check;
  if (get) {
    const [type = '', name] = fill(get, vars).split('/');
    const { kind, namespaced } = kindNamed(type);
    const namespace = namespaced ? (check.namespace ?? 'default') : '';
    return name && !fails ? [{ kind, namespace, name }] : [];
  }
  if (!request || !from) return [];
  const [pod = '', home = 'default'] = fill(from, vars).split('/').toReversed();
  const client = { kind: 'Pod', namespace: home, name: pod };
  const host = /^(?:\w+:\/\/)?([a-z][\w-]*)(?:\.([\w-]+)(?:\.svc[\w.]*)?)?(?:$|[:/])/;
  const [, name, namespace = home] = host.exec(fill(request, vars)) ?? [];
  return name ? [client, { kind: 'Service', namespace, name }] : [client];
}

function isNear(typed: string, meant: string): boolean {
  const [a, b] = [`-${typed}-`, `-${meant}-`];
  return isMistyped(typed, meant) || a.includes(b) || b.includes(a);
}

function mistakeIn(created: readonly Named[], wanted: Named): Finding | undefined {
  const { kind, name, namespace } = wanted;
  const ofKind = created.filter((o) => o.kind === kind);
  const moved = ofKind.find((o) => o.name === name);
  if (moved)
    return { code: 'elsewhere', values: { kind, name, namespace, found: moved.namespace } };
  const near = ofKind.find((o) => o.namespace === namespace && isNear(o.name, name));
  return near && { code: 'misnamed', values: { kind, name, found: near.name } };
}

/**
 * Says what has become of the objects that unmet checks lack. It reports only what was created or deleted
 * during the task, so it cannot give away a fault that the lesson has set up.
 */
export function explainMissing(
  results: Results,
  checks: readonly Check[],
  objects: readonly KubeObject[],
  { vars, objects: atStart }: { readonly vars: Variables; readonly objects?: readonly string[] },
): Results {
  if (!atStart) return results;
  const needed = checks.map((check) => neededBy(check, vars));
  const present = new Set(rememberedKeys(objects));
  const expected = new Set([...atStart, ...needed.flat().map(keyOf)]);
  const created = objects
    .filter((o) => !o.metadata?.ownerReferences && !o.metadata?.deletionTimestamp)
    .map(named)
    .filter((o) => !expected.has(keyOf(o)));
  return results.map((result, index) => {
    const missing = needed[index]!.find((o) => !present.has(keyOf(o)));
    if (!result || result.passed || !missing) return result;
    const { kind, name } = missing;
    const deleted = { code: 'deleted', values: { kind, name } } as const;
    const finding = mistakeIn(created, missing) ?? (atStart.includes(keyOf(missing)) && deleted);
    const { isOwn: _, ...rest } = result;
    return finding ? { ...rest, finding } : result;
  });
}
