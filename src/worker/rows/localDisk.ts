import { HOSTNAME_LABEL } from '../../engine/api/nodes/wantedNode.ts';
import type { PersistentVolume } from '../../engine/api/core/persistentvolume/fields.ts';
import { quantityValue } from '../../engine/api/quantity.ts';
import type { LocalDisk } from '../../protocol/rows.ts';

/** Returns a volume as a local disk if its node affinity names exactly one node. */
export function localDisk({ spec, status }: PersistentVolume): LocalDisk | undefined {
  const [term, ...alternatives] = spec?.nodeAffinity?.required?.nodeSelectorTerms ?? [];
  const rule = [...(term?.matchExpressions ?? []), ...(term?.matchFields ?? [])].find(
    ({ key, operator }) => operator === 'In' && (key === HOSTNAME_LABEL || key === 'metadata.name'),
  );
  if (rule?.values?.length !== 1 || alternatives.length > 0) return undefined;
  const { namespace = '', name = '' } = spec?.claimRef ?? {};
  const phase = status?.phase ?? 'Pending';
  return {
    node: rule.values[0]!,
    bytes: quantityValue(spec?.capacity?.['storage']),
    phase,
    ...(phase === 'Bound' && { claim: { namespace, name } }),
  };
}
