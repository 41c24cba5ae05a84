import { useTranslation } from 'react-i18next';
import type { ReachCase, ReachMatrix } from '../../../../protocol/reach.ts';
import { CellPanel, type LinesProps, shownCase } from './CellPanel.tsx';
import { Matrix } from './Matrix.tsx';
import { Legend } from './Legend.tsx';
import { fluidLayouts } from '../../../base/picture/panelLayouts.ts';
import { PictureFrame } from '../../../base/draw/PictureFrame.tsx';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import { Unpictured } from '../../../base/picture/Unpictured.tsx';
import type { MatrixFields } from './traits.ts';
import { isUnbounded } from '../../../base/draw/Place.ts';
import { ExcerptLines } from './ExcerptLines.tsx';
import { excerptOf } from './excerptOf.ts';
import './runMatrix.css';

/** A namespace's connections, and the cases of the picture's `cell`. */
export interface MatrixFacts {
  readonly namespace: string;
  readonly matrix: ReachMatrix;
  readonly cases: readonly ReachCase[];
  /** The manifests of the policies that decide them, by key. */
  readonly policies: Readonly<Record<string, string>>;
}

function storedLines({ lines, decides, drops }: LinesProps, { policies, namespace }: MatrixFacts) {
  const excerpt = excerptOf(policies[lines.policy] ?? '', lines, namespace);
  return (
    excerpt && (
      <div className="reach-lines" data-refuses={(decides && drops) || undefined}>
        <ExcerptLines excerpt={excerpt} />
      </div>
    )
  );
}

/** Who may talk. Cells that differ in the other run stand out, and a slide or a task's result explains its cell. */
export function RunMatrix(props: DrawingProps<MatrixFacts, MatrixFields>) {
  const { t } = useTranslation('reach');
  const { picture, facts, other = facts, place } = props;
  const { matrix, namespace, cases } = facts;
  if (matrix.rows.length === 0) return <Unpictured sentence={t('empty', { namespace })} />;
  // Two runs share their box, but each of two moments has all of it.
  const isMoment = props.other !== undefined && props.side === undefined;
  const hasSpace = isMoment && !isUnbounded(place) && picture.cell !== undefined;
  const explains = props.isAlone || picture.choices !== undefined || hasSpace;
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
            <CellPanel
              {...{ from, to, cases }}
              renderLines={(lines) => storedLines(lines, facts)}
              shown={shownCase(cases, picture.choices?.case)}
            />
          </div>
        )}
      </div>
    </PictureFrame>
  );
}
