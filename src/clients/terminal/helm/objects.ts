import { apiVersionOf } from '../../../engine/api/Kind.ts';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import type { Invocation } from '../../kubectl/cli/Command.ts';
import { hasReason } from '../../../engine/kubectl/errors.ts';
import { follow } from '../../kubectl/client/follow.ts';
import type { Info } from '../../../engine/kubectl/manifest/readObjects.ts';
import { manifestObjects } from '../../kubectl/manifest/manifestObjects.ts';
import { learnKinds } from '../../kubectl/resources/customKinds.ts';
import { prefixed } from './messages.ts';
import { hasFailed, SCHEDULE_WINDOW_US } from './readiness.ts';
import type { Release } from './Release.ts';

/** Rethrows every error except NotFound. */
export function unlessMissing(error: unknown): undefined {
  if (!hasReason(error, 'NotFound')) throw error;
}

/** Returns the objects of a manifest. `failure` begins the error for one that cannot be read. */
export async function objectsOf(
  c: Invocation,
  { manifest, namespace }: Pick<Release, 'manifest' | 'namespace'>,
  failure = 'unable to build kubernetes objects from release manifest',
): Promise<readonly Info[]> {
  const read = () => manifestObjects(manifest, '', { namespace, enforce: false });
  const first = read();
  const {
    infos,
    unusable: [bad],
  } = first.unusable.length > 0 ? await learnKinds(c.client).then(read) : first;
  if (!bad) return infos;
  const why = bad.error.message.replace(/; if you choose to ignore.*/, '');
  throw new Error(`${failure}: ${why}`);
}

/** Waits until `lacks` reports nothing for any object, or reports a failure. */
export async function waitFor(
  c: Invocation,
  infos: readonly Info[],
  lacks: (o: KubeObject | undefined) => string,
): Promise<void> {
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

/** A request without a name would go to all objects of the kind. */
function checkName({ name }: Info): void {
  if (name === '') throw new Error('resource name may not be empty');
}

/** Deletes those of some objects that exist. */
export async function remove(
  c: Invocation,
  infos: readonly Info[],
  cascade = c.flags.text('cascade'),
): Promise<void> {
  infos.forEach(checkName);
  const propagationPolicy =
    cascade === 'orphan' ? 'Orphan' : cascade === 'foreground' ? 'Foreground' : 'Background';
  for (const info of infos)
    await c.client.delete(info.kind, info, { propagationPolicy }, {}).catch(unlessMissing);
}

/** Creates or changes an object by a server-side apply. */
export async function applyOnServer(
  c: Invocation,
  info: Info,
  force = c.flags.bool('force-conflicts'),
): Promise<void> {
  checkName(info);
  const query = { fieldManager: 'helm', force: String(force) };
  await c.client
    .patch(info.kind, info, { type: 'apply-patch', body: info.object }, query)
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
