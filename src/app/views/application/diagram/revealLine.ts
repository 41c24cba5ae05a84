import { parseKey } from '../../../../protocol/keys.ts';
import { fetchLate, reportUnloaded } from '../../../base/kit/fetchLate.ts';
import type { ObjectPart } from '../../../base/stores/matchStore.ts';
import { can } from '../../../base/stores/permissions.ts';

/** Reveals the line of a value, or of the object with a key, if a file has it. */
export function revealLine(of: ObjectPart | string): void {
  if (!can('change')) return;
  const part: ObjectPart =
    typeof of === 'string' ? { key: of, is: 'name', text: parseKey(of).name } : of;
  fetchLate(() => import('../../../panels/editor/matches/revealPart.ts')).then(
    ({ revealPart }) => revealPart(part),
    reportUnloaded,
  );
}
