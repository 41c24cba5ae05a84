import { useTranslation } from 'react-i18next';
import { Segmented } from './choices.tsx';
import './beforeAfter.css';

const SIDES = ['before', 'after'] as const;

export type Side = (typeof SIDES)[number];

interface Props {
  readonly side: Side;
  readonly onChoose: (side: Side) => void;
}

/** The switch between two states of one picture. Its texts are `beforeAfter`. */
export function BeforeAfter({ side, onChoose }: Props) {
  const { t } = useTranslation('beforeAfter');
  return (
    <Segmented
      className="before-after-switch"
      idPrefix="side"
      label={t('label')}
      values={SIDES}
      value={side}
      textOf={(each) => t(each)}
      onChoose={onChoose}
      data-no-picture
    />
  );
}
