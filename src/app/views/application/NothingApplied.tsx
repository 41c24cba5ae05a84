import { useTranslation } from 'react-i18next';
import { Box, Line, Text } from '../../base/draw/shapes.tsx';
import { middleOf, rectAt } from '../../base/kit/geometry.ts';
import { Button } from '../../base/kit/Button.tsx';
import { can, useCan } from '../../base/stores/permissions.ts';
import { useApplying } from '../../panels/editor/apply/applying.ts';
import { runShop } from './runShop.ts';
import { useReplaying } from '../../panels/share/useReplaying.ts';

const OUTLINE = { tone: 'line-3', width: 1.5, dashed: true };
const WIRES = 'M72 46h28M172 46h14q6 0 6-6v-3q0-6 6-6h22M186 46q6 0 6 6v3q0 6 6 6h22';
const THINGS = [
  ['Ingress', rectAt(2, 28, 70, 36), 8],
  ['Service', rectAt(100, 28, 72, 36), 18],
  ['Pod', rectAt(220, 19, 66, 24), 6],
  ['Pod', rectAt(220, 49, 66, 24), 6],
] as const;

/** The outline of an entrance, a Service and a workload with two Pods. */
function Sketch() {
  return (
    <svg width="300" height="92" viewBox="0 0 300 92" aria-hidden="true">
      <Line path={WIRES} tone="line-3" />
      <Box rect={rectAt(208, 6, 90, 80)} {...OUTLINE} />
      {THINGS.map(([name, rect, round]) => (
        <g key={rect.x + rect.y}>
          <Box rect={rect} round={round} fill="panel" {...OUTLINE} />
          <Text at={middleOf(rect)} align="middle" size={12} tone="ink-3">
            {name}
          </Text>
        </g>
      ))}
    </svg>
  );
}

/** What the view shows before the user has applied anything, and during the first Apply. */
export function NothingApplied() {
  const { t } = useTranslation('application');
  const invites = useCan('suggestActions');
  const idle = useReplaying() ? 'replaying' : can('change') ? 'empty' : 'none';
  const state = useApplying((s) => (s.pending ? 'applying' : idle));
  return (
    <div className="nothing-applied empty-state">
      <Sketch />
      <h2>{t(`${state}.title`)}</h2>
      <p className="prose">{t(`${state}.text`)}</p>
      {invites && state === 'empty' && (
        <Button
          look="primary"
          size="large"
          data-id="button/run-shop"
          onClick={() => void runShop()}
        >
          {t('empty.shop')}
        </Button>
      )}
    </div>
  );
}
