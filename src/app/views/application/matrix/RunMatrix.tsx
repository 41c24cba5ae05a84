import { useTranslation } from 'react-i18next';
import type { ReachCase, ReachMatrix } from '../../../../protocol/reach.ts';
import { CellPanel } from './CellPanel.tsx';
import { Matrix } from './Matrix.tsx';
import { Legend } from './Reach.tsx';
import { fluidLayouts } from '../../../base/picture/panelLayouts.ts';
import { PictureFrame } from '../../../base/draw/PictureFrame.tsx';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import { Unpictured } from '../../../base/picture/Unpictured.tsx';
import type { MatrixFields } from './traits.ts';
import { isUnbounded } from '../../../base/draw/Place.ts';
import './runMatrix.css';

/** A namespace's connections, and the cases of the picture's `cell`. */
export interface MatrixFacts {
  readonly namespace: string;
  readonly matrix: ReachMatrix;
  readonly cases: readonly ReachCase[];
}

/** Who may talk. Cells that differ in the other run stand out, and a slide or a task's result explains its cell. */
export function RunMatrix(props: DrawingProps<MatrixFacts, MatrixFields>) {
  const { t } = useTranslation('reach');
  const { picture, facts, other = facts, place } = props;
  const { matrix, namespace } = facts;
  if (matrix.rows.length === 0) return <Unpictured sentence={t('empty', { namespace })} />;
  // Two runs share their room, but each of two moments has all of it.
  const isMoment = props.other !== undefined && props.side === undefined;
  const hasRoom = isMoment && !isUnbounded(place) && picture.cell !== undefined;
  const explains = props.isAlone || picture.choices !== undefined || hasRoom;
  const from = matrix.rows.find(({ key }) => key === picture.cell?.from);
  const to = matrix.columns.find(({ key }) => key === picture.cell?.to);
  return (
    <PictureFrame box={place.box} layouts={fluidLayouts(place)} className="slide-lab">
      <div className="run-matrix" data-explains={explains || undefined}>
        <div className="reach-main flex-column grow">
          {explains && (
            <p className="fine-print">
              Namespace <b translate="no">{namespace}</b>
            </p>
          )}
          <Matrix {...{ matrix, namespace }} chosen={picture.cell} compared={other.matrix} />
          {explains && !(from && to) && <Legend matrix={matrix} />}
        </div>
        {explains && from && to && (
          <div inert>
            <CellPanel {...{ namespace, from, to }} />
          </div>
        )}
      </div>
    </PictureFrame>
  );
}
