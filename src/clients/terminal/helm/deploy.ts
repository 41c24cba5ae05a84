import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import { mergePatch } from '../../../engine/api/patch/mergePatch.ts';
import { goQuote } from '../../../engine/go/goQuote.ts';
import { infoKey } from '../../../engine/kubectl/apply/applyRequests.ts';
import type { Invocation } from '../../kubectl/cli/Command.ts';
import type { Info } from '../../../engine/kubectl/manifest/readObjects.ts';
import type { Chart } from './chart/Chart.ts';
import { crdsOf } from './chart/Chart.ts';
import { runHooks } from './hooks.ts';
import { logTo, prefixed } from './messages.ts';
import { applyOnServer, objectsOf, remove, unlessMissing, waitFor } from './objects.ts';
import { stillExists, unreadiness } from './readiness.ts';
import type { Release } from './Release.ts';
import { deleteRelease, saveRelease } from './Release.ts';

const ownership = (r: Release) => ({
  labels: { 'app.kubernetes.io/managed-by': 'Helm' },
  annotations: {
    'meta.helm.sh/release-name': r.name,
    'meta.helm.sh/release-namespace': r.namespace,
  },
});

/** Returns whether a failure is to be undone. That implies `--wait`. */
export function undoesFailure({ flags }: Invocation): boolean {
  return flags.bool('rollback-on-failure') || flags.bool('atomic');
}

const waits = (c: Invocation): boolean =>
  /^(?:watcher|legacy|true)$/.test(c.flags.text('wait')) || undoesFailure(c);

function ownerMistakes(live: KubeObject, r: Release): readonly string[] {
  return (['labels', 'annotations'] as const).flatMap((field) =>
    Object.entries(ownership(r)[field]).flatMap(([key, wanted]) => {
      const own = live.metadata?.[field]?.[key];
      if (own === wanted) return [];
      const why =
        own === undefined
          ? `missing key "${key}": must be set to "${wanted}"`
          : `key "${key}" must equal "${wanted}": current value is ${goQuote(own)}`;
      return `${field.slice(0, -1)} validation error: ${why}`;
    }),
  );
}

/**
 * Returns whether a new object of a revision exists already. Throws when it belongs to no or
 * another release.
 */
export async function checkOwners(
  c: Invocation,
  next: Release,
  current: Release | undefined,
): Promise<boolean> {
  const infos = await objectsOf(c, next);
  let adopts = false;
  const known = new Set((current ? await objectsOf(c, current) : []).map(infoKey));
  for (const { kind, namespace, name } of infos.filter((info) => !known.has(infoKey(info)))) {
    const live = await c.client.get(kind, namespace, name).catch(unlessMissing);
    adopts ||= live !== undefined;
    const mistakes = live && !c.flags.bool('take-ownership') ? ownerMistakes(live, next) : [];
    if (mistakes.length === 0) continue;
    throw new Error(
      `unable to continue with ${current ? 'update' : 'install'}: ${kind.kind} "${name}" in namespace "${namespace}" exists and cannot be imported into the current release: invalid ownership metadata; ${mistakes.join('; ')}`,
    );
  }
  return adopts;
}

const isKept = (o: KubeObject | undefined): boolean =>
  o?.metadata?.annotations?.['helm.sh/resource-policy']?.trim().toLowerCase() === 'keep';

/** Deletes the objects of a revision. Returns those that its manifest marks to be kept. */
export async function removeObjects(c: Invocation, r: Release): Promise<readonly Info[]> {
  const all = (await objectsOf(c, r)).toReversed();
  const removed = all.filter(({ object }) => !isKept(object));
  await remove(c, removed);
  if (waits(c)) await waitFor(c, removed, stillExists);
  return all.filter(({ object }) => isKept(object));
}

/** Applies the files in `crds`. They do not belong to the release, so nothing upgrades or deletes them. */
export async function installDefinitions(c: Invocation, chart: Chart): Promise<void> {
  const applied: Info[] = [];
  for (const [path, manifest] of crdsOf(chart)) {
    const failure = `failed to install CRD ${path.slice(path.lastIndexOf('/crds/') + 1)}`;
    for (const info of await objectsOf(c, { manifest, namespace: c.namespace }, failure)) {
      await applyOnServer(c, info).catch((error: unknown) => {
        throw prefixed(`${failure}: `, error);
      });
      applied.push(info);
    }
  }
  await waitFor(c, applied, (o) => unreadiness(o, false, c.client.transport.now()));
}

function apply(c: Invocation, info: Info, r: Release): Promise<void> {
  const object = mergePatch(info.object, { metadata: ownership(r) }) as KubeObject;
  return applyOnServer(c, { ...info, object });
}

/**
 * An object that fails does not stop the others, but then nothing is deleted. With a `current`
 * revision, an object that cannot be created stops them.
 */
async function update(c: Invocation, next: Release, current: Release | undefined): Promise<void> {
  const infos = await objectsOf(c, next);
  const failures: string[] = [];
  for (const info of infos)
    await apply(c, info, next).catch(async (error: Error) => {
      const { kind, namespace, name } = info;
      if (current && !(await c.client.get(kind, namespace, name).catch(unlessMissing)))
        throw prefixed('failed to create resource: ', error);
      failures.push(error.message);
    });
  if (failures.length > 0) throw new Error(failures.join(current ? ' && ' : '\n'));
  const wanted = new Set(infos.map(infoKey));
  for (const info of current ? await objectsOf(c, current) : []) {
    const live = wanted.has(infoKey(info))
      ? undefined
      : await c.client.get(info.kind, info.namespace, info.name).catch(unlessMissing);
    if (live && !isKept(live)) await remove(c, [info]);
  }
  if (!waits(c)) return;
  await waitFor(c, infos, (o) =>
    unreadiness(o, c.flags.bool('wait-for-jobs'), c.client.transport.now()),
  );
}

/** What is recorded of each action while it runs, and when it fails. */
const WORDS: Readonly<Record<string, readonly [pending: string, subject: string]>> = {
  'pending-install': ['Initial install underway', 'Release'],
  'pending-upgrade': ['Preparing upgrade', 'Upgrade'],
};

/**
 * Applies a new revision on the server side, as Helm 4 does, and records the result. What only
 * `current` has is deleted. The oldest revisions go, except the deployed one.
 */
export async function deploy(
  c: Invocation,
  next: Release,
  history: readonly Release[],
  current?: Release,
): Promise<Release> {
  const max = c.flags.int('history-max');
  const spare = history.filter((r) => r.info.status !== 'deployed');
  for (const old of spare.slice(0, max > 0 ? Math.max(0, history.length + 1 - max) : 0))
    await deleteRelease(c, old);
  const [pending, subject] = WORDS[next.info.status] ?? [next.info.description, 'Release'];
  await saveRelease(c, next, next.info.status, pending).catch((error: unknown) => {
    throw prefixed('create: failed to create: ', error);
  });
  const action = next.info.status.replace('pending-', '');
  let isInHook = true;
  try {
    await runHooks(c, next, `pre-${action}`);
    isInHook = false;
    await update(c, next, current);
    isInHook = true;
    await runHooks(c, next, `post-${action}`);
  } catch (error) {
    // Helm leaves such a revision pending, until another rollback replaces it.
    if (isInHook && action === 'rollback') throw error;
    if (subject === 'Upgrade')
      logTo(c.env.err)('WARN', 'upgrade failed', {
        name: next.name,
        error: (error as Error).message,
      });
    await saveRelease(
      c,
      next,
      'failed',
      `${subject} "${next.name}" failed: ${(error as Error).message}`,
    );
    throw error;
  }
  const isReplaced = (r: Release): boolean =>
    r.info.status === 'deployed' || (r === current && subject === 'Upgrade');
  for (const old of history.filter(isReplaced)) await saveRelease(c, old, 'superseded');
  return saveRelease(c, next, 'deployed');
}
