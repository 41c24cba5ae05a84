import { templateOf } from '../../../engine/api/helpers/podTemplate.ts';
import type { Ruling } from '../../../protocol/effects.ts';
import type { Stored } from '../../read/ObjectSource.ts';
import { levelObjection } from '../rulings/tryAdmission.ts';
import type { Snapshot } from './Snapshot.ts';

const ENFORCE = 'pod-security.kubernetes.io/enforce';

/**
 * Returns what Pod Security has warned about in a write: the object's own Pods, or the existing ones of
 * a Namespace whose level has changed.
 */
export function securityWarning(
  objects: Snapshot,
  old: Stored | undefined,
  object: Stored,
): Ruling | undefined {
  const { name = '', labels } = object.metadata ?? {};
  const isLevel =
    object.kind === 'Namespace' && labels?.[ENFORCE] !== old?.metadata?.labels?.[ENFORCE];
  // An existing Pod is judged again only for a new image.
  if (object.kind === 'Pod' && old) return undefined;
  for (const one of isLevel ? objects.list('pods', name) : [object]) {
    const template = templateOf(one);
    const { namespace = '' } = one.metadata ?? {};
    const objection =
      template && levelObjection(objects.server, namespace, template, isLevel ? 'enforce' : 'warn');
    if (!objection) continue;
    const { words: _, field: _field, ...facts } = objection;
    const subject = {
      ...objects.named(one),
      count: 1,
      attempt: old ? 'update' : 'create',
    } as const;
    return { ...facts, place: facts.source, subject, outcome: 'warned', action: 0 };
  }
  return undefined;
}
