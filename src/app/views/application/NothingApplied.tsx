import type { PropsWithChildren } from 'react';
import { useTranslation } from 'react-i18next';
import { Box, Line, Text } from '../../base/draw/shapes.tsx';
import { middleOf, rectAt } from '../../base/kit/geometry.ts';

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

type Props = PropsWithChildren<{ readonly state: 'empty' | 'none' | 'applying' | 'replaying' }>;

/** What stands in for the diagram while the user has no application. */
export function NothingApplied({ state, children }: Props) {
  const { t } = useTranslation('application');
  return (
    <div className="nothing-applied empty-state">
      <Sketch />
      <h2>{t(`${state}.title`)}</h2>
      <p className="prose">{t(`${state}.text`)}</p>
      {children}
    </div>
  );
}
