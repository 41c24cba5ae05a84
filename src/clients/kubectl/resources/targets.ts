import { getObject } from '../../../engine/kubectl/requests.ts';
import type { Found, Target, TargetRules, Targets } from '../../../engine/kubectl/targets.ts';
import {
  blameNamespace,
  resolveTargets,
  selectorQuery,
  typedItems,
} from '../../../engine/kubectl/targets.ts';
import { everyKind } from './customKinds.ts';
import type { Kind } from '../../../engine/api/Kind.ts';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import type { Invocation } from '../cli/Command.ts';
import { apiPath } from '../../../engine/api/apiPath.ts';
import { requireBuiltIn } from './resourceTypes.ts';
import { readFiles } from './readFiles.ts';
import { warnOfShadowed } from './shadowedNames.ts';
import { checkHeld, listPages } from './listPages.ts';

function typesIn(args: readonly string[]): readonly string[] {
  if (args.some((a) => a.includes('/'))) return args.map((a) => a.split('/')[0]!);
  return args[0]?.split(',') ?? [];
}

/** Resolves the arguments or manifests of a command line in the terminal. */
export function targetsOf(c: Invocation, args: readonly string[], rules: TargetRules): Targets {
  const known = { kinds: everyKind(), readFiles: (selector: string) => readFiles(c, selector) };
  const targets = resolveTargets(c, args, rules, known);
  warnOfShadowed(c, typesIn(args));
  return targets;
}

/** The objects that were read, and the errors from reading them. */
export interface FoundAll {
  readonly found: readonly Found[];
  readonly errors: readonly Error[];
}

/** Verbs that cannot read custom objects. */
const BUILT_IN_ONLY = /^(?:rollout |set |expose$)/;

/** Reads every target, going on after failures. */
export async function readTargets(c: Invocation, t: Targets): Promise<FoundAll> {
  const found: Found[] = [];
  const errors: Error[] = [...t.errors];
  for (const target of t.targets) {
    try {
      const read = await readTarget(c, target);
      if (BUILT_IN_ONLY.test(c.verb)) requireBuiltIn(target.kind, target.name === '');
      found.push(...read);
    } catch (e) {
      c.env.signal.throwIfAborted();
      errors.push(e as Error);
    }
  }
  return { found, errors };
}

async function readTarget(c: Invocation, t: Target): Promise<Found[]> {
  const { kind, namespace, name, info } = t;
  if (info && c.flags.bool('local')) return [{ kind, object: info.object }];
  if (name !== '') {
    const at = { namespace, name, subresource: c.flags.text('subresource') };
    const read = c.client.perform(getObject(kind, at));
    return [{ kind, object: await read.catch((e) => c.client.perform(blameNamespace(t, e))) }];
  }
  return (await listObjects(c, kind, namespace)).map((object) => ({ kind, object }));
}

/** Returns all objects of a kind that the selectors match. */
export async function listObjects(
  c: Invocation,
  kind: Kind,
  namespace: string,
  query: Readonly<Record<string, string>> = selectorQuery(c),
): Promise<readonly KubeObject[]> {
  const objects: KubeObject[] = [];
  for await (const page of listPages(c, kind, { path: apiPath(kind, namespace), query })) {
    checkHeld(objects.push(...typedItems(page, kind)), page);
  }
  return objects;
}
