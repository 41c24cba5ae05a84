import { isRolloutComplete, rolloutOf } from '../../engine/api/helpers/rollout.ts';
import type { KubeObject } from '../../engine/api/meta/ObjectMeta.ts';
import { mergePatch } from '../../engine/apiserver/patch/mergePatch.ts';
import { infoKey } from '../../kubectl/apply/applyObject.ts';
import type { Invocation } from '../../kubectl/cli/Command.ts';
import { hasReason } from '../../kubectl/client/errors.ts';
import { follow } from '../../kubectl/client/follow.ts';
import type { Info } from '../../kubectl/manifest/manifestObjects.ts';
import { manifestObjects } from '../../kubectl/manifest/manifestObjects.ts';
import { listAt, textAt } from '../../kubectl/print/read.ts';
import { learnKinds } from '../../kubectl/resources/customKinds.ts';
import type { Release } from './Release.ts';
import { saveRelease } from './Release.ts';

const ownership = (r: Release) => ({
  'meta.helm.sh/release-name': r.name,
  'meta.helm.sh/release-namespace': r.namespace,
});

function unlessMissing(error: unknown): undefined {
  if (!hasReason(error, 'NotFound')) throw error;
}

async function objectsOf(
  c: Invocation,
  { manifest, namespace }: Release,
): Promise<readonly Info[]> {
  const read = () => manifestObjects(manifest, '', { namespace, enforce: false });
  if (read().unusable.length > 0) await learnKinds(c.client);
  const {
    infos,
    unusable: [bad],
  } = read();
  if (bad)
    throw new Error(
      `unable to build kubernetes objects from release manifest: ${bad.error.message}`,
    );
  return infos;
}

async function checkOwner(
  c: Invocation,
  { kind, namespace, name }: Info,
  r: Release,
): Promise<void> {
  const live = await c.client.get(kind, namespace, name).catch(unlessMissing);
  if (
    !live ||
    Object.entries(ownership(r)).every(([k, v]) => live.metadata?.annotations?.[k] === v)
  )
    return;
  throw new Error(
    `${kind.kind} "${name}" in namespace "${namespace}" exists and cannot be imported into the current release: invalid ownership metadata`,
  );
}

function isReady(o: KubeObject | undefined): boolean {
  if (!o) return false;
  if (o.kind === 'Pod') {
    const ready = listAt(o, 'status.conditions').find((x) => x['type'] === 'Ready');
    return ready?.['status'] === 'True' || textAt(o, 'status.phase') === 'Succeeded';
  }
  if (o.kind === 'PersistentVolumeClaim') return textAt(o, 'status.phase') === 'Bound';
  const isWorkload = /^(?:Deployment|StatefulSet|DaemonSet)$/.test(o.kind ?? '');
  return !isWorkload || isRolloutComplete(rolloutOf(o));
}

async function waitFor(c: Invocation, infos: readonly Info[], done: typeof isReady): Promise<void> {
  if (!c.flags.bool('wait')) return;
  const deadline = c.client.transport.now() + c.flags.duration('timeout');
  for (const info of infos) {
    if (!(await follow(c, info, deadline - c.client.transport.now(), done)))
      throw new Error(`resource ${infoKey(info)} not ready: context deadline exceeded`);
  }
}

/** Deletes the objects of the last deployed revision and of later ones, except those to be kept. */
export async function removeObjects(
  c: Invocation,
  history: readonly Release[],
  kept: readonly Info[] = [],
): Promise<void> {
  const seen = new Set(kept.map(infoKey));
  const removed: Info[] = [];
  for (const r of history
    .slice(history.findLastIndex((x) => x.info.status === 'deployed'))
    .reverse()) {
    for (const info of r.info.status === 'uninstalled'
      ? []
      : (await objectsOf(c, r)).toReversed()) {
      const stays = info.object.metadata?.annotations?.['helm.sh/resource-policy'] === 'keep';
      if (!stays && !seen.has(infoKey(info))) removed.push(info);
      seen.add(infoKey(info));
    }
  }
  for (const info of removed)
    await c.client
      .delete(info.kind, info, { propagationPolicy: 'Background' }, {})
      .catch(unlessMissing);
  await waitFor(c, removed, (o) => o === undefined);
}

/** Applies a new revision on the server side, as Helm 4 does, and records the result. */
export async function deploy(
  c: Invocation,
  next: Release,
  history: readonly Release[],
): Promise<Release> {
  const infos = await objectsOf(c, next);
  for (const info of infos) await checkOwner(c, info, next);
  await saveRelease(c, next, next.info.status, 'In progress');
  const metadata = {
    labels: { 'app.kubernetes.io/managed-by': 'Helm' },
    annotations: ownership(next),
  };
  const query = { fieldManager: 'helm', force: String(c.flags.bool('force-conflicts')) };
  try {
    for (const info of infos)
      await c.client.patch(
        info.kind,
        info,
        { type: 'apply-patch', body: mergePatch(info.object, { metadata }) },
        query,
      );
    await removeObjects(c, history, infos);
    await waitFor(c, infos, isReady);
  } catch (error) {
    await saveRelease(
      c,
      next,
      'failed',
      `Release "${next.name}" failed: ${(error as Error).message}`,
    );
    throw error;
  }
  for (const old of history)
    if (old.info.status === 'deployed') await saveRelease(c, old, 'superseded');
  return saveRelease(c, next, 'deployed');
}
