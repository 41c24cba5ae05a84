import { useTranslation } from 'react-i18next';
import type { Level } from '../../base/graph/layout.ts';
import { Segmented } from '../../base/kit/choices.tsx';

const LEVELS = ['auto', 'card', 'tile', 'dot'] as const;

interface Props {
  readonly chosen: Level | undefined;
  readonly choose: (level: Level | undefined) => void;
}

/** Renders the level-of-detail switch for large clusters: automatic or fixed. */
export function LevelChoice({ chosen, choose }: Props) {
  const { t } = useTranslation('canvas');
  return (
    <Segmented
      className="detail"
      idPrefix="detail"
      label={t('detail')}
      values={LEVELS}
      value={chosen ?? 'auto'}
      textOf={(level) => t(`level.${level}`)}
      onChoose={(level) => choose(level === 'auto' ? undefined : level)}
    />
  );
}
