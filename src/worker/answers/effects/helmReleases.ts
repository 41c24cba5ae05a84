import { WORKLOAD_RESOURCES } from '../../../engine/api/helpers/podTemplate.ts';
import type { Effects, HelmRelease, StandingRule } from '../../../protocol/effects.ts';
import type { Stored } from '../../read/ObjectSource.ts';
import { objectKey } from '../../read/StoredObjects.ts';
import type { ObjectChange } from './ObjectChange.ts';
import type { Snapshot } from './Snapshot.ts';

/** The beginning of the names of Helm's Secrets. */
export const RECORD_NAME = 'sh.helm.release.v1.';
const MEMBERS_MAX = 200;
/** These have many objects, and charts do not contain them. */
const SKIPPED = new Set(['events', 'leases', 'endpointslices', 'controllerrevisions']);

/** Returns whether a key is that of a Secret in which Helm records a revision. */
export function isHelmRecord(key: string): boolean {
  return key.startsWith('Secret/') && key.includes(`/${RECORD_NAME}`);
}

function recordOf({ metadata: { namespace = '', labels = {} } = {} }: Stored) {
  const { name = '', version, status = '' } = labels;
  return { namespace, name, revision: Number(version) || 0, status };
}

/** A Deployment hands its annotations on to its ReplicaSets, so owned objects do not count. */
function isMember({ metadata }: Stored, name: string): boolean {
  return metadata?.annotations?.['meta.helm.sh/release-name'] === name && !metadata.ownerReferences;
}

function memberKeys(all: readonly Stored[], name: string): readonly string[] {
  const rank = ({ kind = '' }: Stored): number => (WORKLOAD_RESOURCES.has(kind) ? 0 : 1);
  const members = all.filter((o) => isMember(o, name)).sort((a, b) => rank(a) - rank(b));
  return members.slice(0, MEMBERS_MAX).map(objectKey);
}

function releasesIn({ present }: Snapshot, namespace: string): readonly HelmRelease[] {
  const records = present.below('secrets', `${namespace}/${RECORD_NAME}`).map(recordOf);
  if (records.length === 0) return [];
  const newest = new Map(records.sort((a, b) => a.revision - b.revision).map((r) => [r.name, r]));
  const all = present.kinds
    .filter(({ resource }) => !SKIPPED.has(resource))
    .flatMap(({ resource }) => present.list(resource, namespace, 5 * MEMBERS_MAX));
  return [...newest.values()].map((one) => ({ ...one, members: memberKeys(all, one.name) }));
}

/** Returns the releases of a Namespace that have any object. */
export function standingReleases(objects: Snapshot, namespace: string): StandingRule[] {
  return releasesIn(objects, namespace).flatMap((release) => {
    const [place] = release.members;
    return place ? { rule: 'helm', source: '', place, ...release } : [];
  });
}

/** Returns what some changes have done to a release: to the last one, if there are several. */
export function changedRelease(
  objects: Snapshot,
  changes: readonly ObjectChange[],
): Effects['release'] {
  const records = changes.filter(({ key }) => isHelmRecord(key));
  const last = records.at(-1);
  if (!last) return undefined;
  const { namespace, name } = recordOf(last.latest);
  const own = records.filter(({ latest }) => recordOf(latest).name === name);
  const now = releasesIn(objects, namespace).find((release) => release.name === name);
  if (!now || now.status === 'uninstalled') {
    const revision = Math.max(...own.map(({ latest }) => recordOf(latest).revision));
    const gone = changes.filter(({ isGone }) => isGone).map(({ latest }) => latest);
    const release = { namespace, name, revision, members: memberKeys(gone, name) };
    return { ...release, status: 'uninstalled', did: 'uninstall', before: revision };
  }
  const added = own.filter(({ before }) => !before);
  if (!added[0]) return undefined;
  const begun = recordOf(added.at(-1)!.first).status;
  const did = (['install', 'rollback'] as const).find((verb) => begun === `pending-${verb}`);
  const before = recordOf(added[0].first).revision - 1;
  return { ...now, ...recordOf(added.at(-1)!.latest), did: did ?? 'upgrade', before };
}
