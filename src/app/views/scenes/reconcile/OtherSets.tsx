import { useTranslation } from 'react-i18next';
import { Box, Line, Text } from '../../../base/draw/shapes.tsx';
import { rectAt } from '../../../base/kit/geometry.ts';
import type { Translate } from '../../../base/kit/translate.ts';

/** Returns how many other ReplicaSets there are, and how many Pods they have. */
export function otherSetsTexts(
  sets: readonly number[],
  t: Translate<'reconcile'>,
): readonly string[] {
  return [
    t('otherSets', { count: sets.length }),
    t('otherPods', { count: sets.reduce((a, b) => a + b, 0) }),
  ];
}

/** The Deployment's other ReplicaSets during a rollout: below the Deployment, or upright above it. */
export function OtherSets({ sets, upright }: { sets: readonly number[]; upright: boolean }) {
  const { t } = useTranslation('reconcile');
  const rect = upright ? rectAt(246, 138, 326, 38) : rectAt(140, 340, 206, 70);
  const texts = otherSetsTexts(sets, t);
  return (
    <>
      <Line path={upright ? 'M262 176V186' : 'M220 322V340'} tone="line-3" />
      <Box rect={rect} fill="panel" tone="line-3" width={1.5} />
      {(upright ? [texts.join(': ')] : texts).map((text, i) => (
        <Text key={text} at={[rect.x + 12, rect.y + 20 + i * 30]} size={22} max={rect.w - 24}>
          {text}
        </Text>
      ))}
    </>
  );
}
