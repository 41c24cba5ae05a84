import { apiVersionOf } from '../../engine/api/Kind.ts';
import type { KubeObject } from '../../engine/api/meta/ObjectMeta.ts';
import { mergePatch } from '../../engine/api/patch/mergePatch.ts';
import { goQuote } from '../../go/goQuote.ts';
import { infoKey } from '../../kubectl/apply/applyObject.ts';
import type { Invocation } from '../../kubectl/cli/Command.ts';
import { hasReason } from '../../kubectl/client/errors.ts';
import { follow } from '../../kubectl/client/follow.ts';
import type { Info } from '../../kubectl/manifest/manifestObjects.ts';
import { manifestObjects } from '../../kubectl/manifest/manifestObjects.ts';
import { learnKinds } from '../../kubectl/resources/customKinds.ts';
import { logTo, prefixed } from './messages.ts';
import { hasFailed, SCHEDULE_WINDOW_US, unreadiness } from './readiness.ts';
import type { Release } from './Release.ts';
import { deleteRelease, saveRelease } from './Release.ts';

const ownership = (r: Release) => ({
  labels: { 'app.kubernetes.io/managed-by': 'Helm' },
  annotations: {
    'meta.helm.sh/release-name': r.name,
    'meta.helm.sh/release-namespace': r.namespace,
  },
});

/** Rethrows every error except NotFound. */
export function unlessMissing(error: unknown): undefined {
  if (!hasReason(error, 'NotFound')) throw error;
}

/** Returns whether a failure is to be undone. That implies `--wait`. */
export function undoesFailure({ flags }: Invocation): boolean {
  return flags.bool('rollback-on-failure') || flags.bool('atomic');
}

const waits = (c: Invocation): boolean =>
  /^(?:watcher|legacy|true)$/.test(c.flags.text('wait')) || undoesFailure(c);

/** Returns the objects of a revision. */
export async function objectsOf(
  c: Invocation,
  { manifest, namespace }: Release,
): Promise<readonly Info[]> {
  const read = () => manifestObjects(manifest, '', { namespace, enforce: false });
  if (read().unusable.length > 0) await learnKinds(c.client);
  const {
    infos,
    unusable: [bad],
  } = read();
  if (!bad) return infos;
  const why = bad.error.message.replace(/; if you choose to ignore.*/, '');
  throw new Error(`unable to build kubernetes objects from release manifest: ${why}`);
}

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

/** Waits until `lacks` reports nothing for any object, or reports a failure. */
async function waitFor(
  c: Invocation,
  infos: readonly Info[],
  lacks: (o: KubeObject | undefined) => string,
): Promise<void> {
  if (!waits(c)) return;
  const deadline = c.client.transport.now() + (c.flags.duration('timeout') || Infinity);
  const left = (): number => deadline - c.client.transport.now();
  // The legacy wait gives up early only for a Job, and names no object.
  const isLegacy = c.flags.text('wait') === 'legacy';
  const lines: string[] = [];
  let isLate = false;
  for (const info of infos) {
    let words = '';
    const ends = (o: KubeObject | undefined): boolean => {
      words = lacks(o);
      return words === '' || (hasFailed(words) && (!isLegacy || info.kind.kind === 'Job'));
    };
    // An unschedulable Pod fails by its age, which no event reports.
    const period = info.kind.kind === 'Pod' ? SCHEDULE_WINDOW_US : Infinity;
    let isOver: boolean;
    do isOver = await follow(c, info, Math.min(left(), period), ends);
    while (!isOver && left() > 0);
    if (isLegacy && !isOver) throw new Error('context deadline exceeded');
    isLate ||= !isOver;
    if (words)
      lines.push(`resource ${info.kind.kind}/${info.namespace}/${info.name} not ready. ${words}`);
  }
  if (lines.length > 0)
    throw new Error([...lines, ...(isLate ? ['context deadline exceeded'] : [])].join('\n'));
}

const isKept = (o: KubeObject | undefined): boolean =>
  o?.metadata?.annotations?.['helm.sh/resource-policy']?.trim().toLowerCase() === 'keep';

async function remove(c: Invocation, infos: readonly Info[]): Promise<void> {
  const cascade = c.flags.text('cascade');
  const propagationPolicy =
    cascade === 'orphan' ? 'Orphan' : cascade === 'foreground' ? 'Foreground' : 'Background';
  for (const info of infos)
    await c.client.delete(info.kind, info, { propagationPolicy }, {}).catch(unlessMissing);
}

/** Deletes the objects of a revision. Returns those that its manifest marks to be kept. */
export async function removeObjects(c: Invocation, r: Release): Promise<readonly Info[]> {
  const all = (await objectsOf(c, r)).toReversed();
  const removed = all.filter(({ object }) => !isKept(object));
  await remove(c, removed);
  await waitFor(c, removed, (o) =>
    o ? 'status: Terminating, message: Resource scheduled for deletion' : '',
  );
  return all.filter(({ object }) => isKept(object));
}

async function apply(c: Invocation, info: Info, r: Release): Promise<void> {
  const body = mergePatch(info.object, { metadata: ownership(r) });
  const query = { fieldManager: 'helm', force: String(c.flags.bool('force-conflicts')) };
  await c.client
    .patch(info.kind, info, { type: 'apply-patch', body }, query)
    .catch((error: unknown) => {
      const what = hasReason(error, 'Conflict')
        ? 'conflict occurred while applying object'
        : 'server-side apply failed for object';
      const version = apiVersionOf(info.kind).replace(/^[^/]*$/, '/$&');
      throw prefixed(
        `${what} ${info.namespace}/${info.name} ${version}, Kind=${info.kind.kind}: `,
        error,
      );
    });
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
  try {
    await update(c, next, current);
  } catch (error) {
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
