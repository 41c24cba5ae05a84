import { pinFields } from '../../../base/kit/pinnable.ts';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import { WholePanel } from '../../../base/picture/WholePanel.tsx';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { useReach } from '../../../base/stores/reachStore.ts';
import type { MatrixFacts } from './MatrixFacts.ts';
import { Reach } from './Reach.tsx';
import { RunMatrix } from './RunMatrix.tsx';
import './slideMatrix.css';

const pinsOf = ({ picture, facts: { application, namespace } }: DrawingProps<MatrixFacts>) => [
  pinFields(useApplication, { facts: application }),
  pinFields(useReach, { namespace, cell: picture.cell }),
];

/** Connectivity as a picture, with the explanation of its cell. */
export function MatrixPanel(props: DrawingProps<MatrixFacts>) {
  const { picture, facts, box } = props;
  if (facts.matrix.rows.length === 0) return <RunMatrix {...props} />;
  // Beside a command's output, there is room only for the cell's explanation.
  const cellWidth = box.width < 2 * box.height ? 520 : 860;
  return (
    <WholePanel box={box} pins={pinsOf(props)} wideFrom={picture.cell ? cellWidth : 720}>
      <Reach />
    </WholePanel>
  );
}
