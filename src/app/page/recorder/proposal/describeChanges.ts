import type { Effects, WrittenField } from '../../../../protocol/effects.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import { literals } from '../../../../protocol/markup.ts';
import { translate } from '../../../base/kit/translate.ts';
import { isDrain, nameObjects } from '../../lastAction/nameAction.ts';
import { wholeApplication } from '../../lastAction/nameState.ts';
import type { Action } from '../../lastAction/readAction.ts';
import type { Details } from '../../lastAction/readDetails.ts';
import { workloadIn } from '../../lastAction/readDetails.ts';

/** A longer value would fill the slide. */
const VALUE_MAX = 40;

function describeField(key: string, { name, before, after }: WrittenField): string {
  const values = { object: nameObjects([key]), ...literals({ name, before, after }) };
  if (after === undefined) return translate('proposal:field.removed', values);
  if (
    key.startsWith('Secret/') ||
    [before, after].some((v = '') => v.length > VALUE_MAX || v.includes('\n'))
  )
    return translate('proposal:field.hidden', values);
  return translate(before === undefined ? 'proposal:field.set' : 'proposal:field.changed', values);
}

/** Names the first field that the user has changed, and counts the others. */
export function describeWritten({ written }: Pick<Effects, 'written'>): string {
  const all = written
    .filter(({ isDirect }) => isDirect)
    .flatMap(({ key, fields }) => fields.map((field) => ({ key, field })));
  // A new version of a chart changes a label on every object.
  const first = all.find(({ field }) => !field.path.includes('metadata.')) ?? all[0];
  if (!first) return '';
  const more = all.length > 1 ? translate('proposal:field.more', { count: all.length - 1 }) : '';
  return `${describeField(first.key, first.field)} ${more}`.trim();
}

/** Says what a command of Helm has done to the objects of its release. */
export function describeRelease(effects: Effects): string {
  const { release, created, deleted } = effects;
  if (!release) return '';
  // Of many objects only the first is named, and the first member is a workload.
  const rank = (key: string): number => Number(key !== release.members[0]);
  const [added, removed] = [created, deleted].map((all) =>
    nameObjects(
      all
        .filter(({ isDirect }) => isDirect)
        .map(({ key }) => key)
        .sort((a, b) => rank(a) - rank(b)),
    ),
  );
  const isUsual = release.status === 'deployed' || release.did === 'uninstall';
  const sentences = [
    isUsual ? '' : translate('proposal:helm.status', literals({ status: release.status })),
    describeWritten(effects),
    added && translate('proposal:helm.created', { objects: added }),
    removed && translate('proposal:helm.deleted', { objects: removed }),
  ];
  return sentences.filter(Boolean).join(' ') || translate('proposal:helm.unchanged');
}

/** Names the Namespace of a new object, unless it is the usual one. */
export function describeNamespace({ created }: Effects): string {
  const { key = '' } = created.find((one) => one.isDirect && parseKey(one.key).namespace) ?? {};
  const { namespace } = parseKey(key);
  if (!namespace || namespace === 'default') return '';
  return translate('proposal:inNamespace', { object: nameObjects([key]), namespace });
}

/** Says how many Pods an action has evicted, and which node it has drained; or returns ''. */
export function describeEvictions(action: Action): string {
  const count = action.effects?.deleted.filter(({ why }) => why === 'evicted').length;
  if (!count) return '';
  if (!isDrain(action)) return translate('proposal:pods.evicted', { count });
  const nodes = nameObjects(action.keys.filter((key) => key.startsWith('Node/')));
  return translate('proposal:pods.drained', { count, nodes });
}

/** Says what it means that an action has deleted a Service, or returns ''. */
export function describeDeletedService({ keys: [key = ''], effects }: Action, details: Details) {
  const isDeleted = key.startsWith('Service/') && effects?.deleted.some((one) => one.key === key);
  const exists = details.application.namespaces.some(({ services }) =>
    services.some((one) => one.key === key),
  );
  if (!isDeleted || exists) return '';
  return translate('proposal:deletedService', { service: nameObjects([key]) });
}

/** Says how many Pods a whole new application has, or returns ''. */
export function describeApplication({ keys, effects }: Action, details: Details): string {
  const workloads = wholeApplication(keys, details);
  const isNew = workloads.every(({ key }) => effects?.created.some((one) => one.key === key));
  if (workloads.length === 0 || !isNew) return '';
  return translate('proposal:application', {
    ready: workloads.reduce((sum, { ready }) => sum + ready, 0),
    count: workloads.reduce((sum, { wanted }) => sum + wanted, 0),
  });
}

/** Says which Pods were deleted with their owner, which has replaced a deleted one, or which a StatefulSet has got. */
export function describePods({ created, deleted }: Effects, { application }: Details): string {
  const owned = deleted.filter(({ key, why }) => why === 'owner' && key.startsWith('Pod/'));
  if (owned.length > 0) return translate('proposal:pods.owned', { count: owned.length });
  const made = created.filter(({ key, isDirect }) => !isDirect && key.startsWith('Pod/'));
  const gone = deleted.filter(({ key, isDirect }) => isDirect && key.startsWith('Pod/'));
  const successors = made.filter(({ workload }) => workload === gone[0]?.workload);
  if (gone.length === 1 && successors.length === 1) {
    const { key, workload } = successors[0]!;
    const values = { workload: nameObjects([workload]), pod: nameObjects([key]) };
    return translate(
      key === gone[0]!.key ? 'proposal:pods.recreated' : 'proposal:pods.replaced',
      values,
    );
  }
  const { workload = '' } = made.find((pod) => pod.workload.startsWith('StatefulSet/')) ?? {};
  const names = made
    .filter((pod) => pod.workload === workload)
    .map(({ key }) => parseKey(key).name);
  if (names.length < 2 || deleted.length > 0) return '';
  const hasClaims = workloadIn(application, workload)?.pods.some(({ claims }) => claims.length > 0);
  return translate(hasClaims ? 'proposal:pods.claimed' : 'proposal:pods.numbered', {
    workload: nameObjects([workload]),
    count: names.length,
    first: names[0],
    last: names.at(-1),
  });
}
