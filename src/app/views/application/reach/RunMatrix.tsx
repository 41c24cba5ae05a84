import { useTranslation } from 'react-i18next';
import { Matrix } from './Matrix.tsx';
import { fluidLayouts } from '../../../base/picture/panelLayouts.ts';
import { PictureFrame } from '../../../base/draw/PictureFrame.tsx';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import { Unpictured } from '../../../base/picture/Unpictured.tsx';
import type { MatrixFacts } from './MatrixFacts.ts';
import './reach.css';
import './runMatrix.css';

/** Who may talk at the end of a run. Cells that differ in the other run stand out. */
export function RunMatrix({ picture, facts, other = facts, box, size }: DrawingProps<MatrixFacts>) {
  const { t } = useTranslation('reach');
  const { matrix, namespace } = facts;
  if (matrix.rows.length === 0) return <Unpictured sentence={t('empty', { namespace })} />;
  return (
    <PictureFrame box={box} layouts={fluidLayouts(size)} className="slide-lab">
      <Matrix {...{ matrix, namespace }} chosen={picture.cell} compared={other.matrix} />
    </PictureFrame>
  );
}
