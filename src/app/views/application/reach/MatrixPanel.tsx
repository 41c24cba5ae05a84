import { pinFields } from '../../../base/kit/pinnable.ts';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import { WholePanel } from '../../../base/picture/WholePanel.tsx';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { useReach } from '../../../base/stores/reachStore.ts';
import type { MatrixFacts } from './MatrixFacts.ts';
import { Reach } from './Reach.tsx';
import { RunMatrix } from './RunMatrix.tsx';
import './slideMatrix.css';

/** Connectivity as a picture, with the explanation of its cell. */
export function MatrixPanel(props: DrawingProps<MatrixFacts>) {
  const {
    picture: { cell },
    facts: { application, namespace, matrix },
    box,
  } = props;
  if (matrix.rows.length === 0) return <RunMatrix {...props} />;
  const pins = [
    pinFields(useApplication, { facts: application }),
    pinFields(useReach, { namespace, cell }),
  ];
  // Beside a command's output, there is room only for the cell's explanation.
  const cellWidth = box.width < 2 * box.height ? 520 : 860;
  return (
    <WholePanel {...{ box, pins }} wideFrom={cell ? cellWidth : 720}>
      <Reach />
    </WholePanel>
  );
}
