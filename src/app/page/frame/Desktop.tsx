import { useEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import type { ExpectedMachines } from '../../panels/canvas/machineInputs.ts';
import { Guard } from '../../base/kit/Guard.tsx';
import { useEscape } from '../../base/kit/useEscape.ts';
import { LateCompare } from '../../panels/editor/compose/lateCompose.ts';
import { LateLessonLayout, useLessonRoom } from './lesson/lateLessonLayout.ts';
import { editorShown } from '../../base/stores/editorStore.ts';
import { returnToMap, setJob, useView } from '../../base/stores/viewStore.ts';
import { Bar } from './Bar.tsx';
import { BuildLayout } from './BuildLayout.tsx';
import { Caption } from './Caption.tsx';
import { ChooseLayout } from './ChooseLayout.tsx';
import { Dock } from './Dock.tsx';
import { keepTypingFocus } from './keepTypingFocus.ts';
import { reopenEditor } from './panelSizes.ts';
import { movablePart } from './Place.tsx';
import { TypeLayout } from './TypeLayout.tsx';

const ROOMS = {
  build: BuildLayout,
  type: TypeLayout,
  compare: LateCompare,
  choose: ChooseLayout,
} as const;

function showBuildRoom(): void {
  reopenEditor();
  setJob('build');
  if (useView.getState().inPlace === 'lessons') returnToMap();
}

/** The bar, the layout of the present job, and the caption. */
export function Desktop({ machines }: { machines: ExpectedMachines }) {
  const [dock] = useState(movablePart);
  const job = useView((s) => (s.inPlace === 'lessons' ? 'choose' : s.job));
  const Room = ROOMS[job];
  const hasCluster = job !== 'choose' && job !== 'compare';
  const isLesson = useLessonRoom() && hasCluster;
  const inPlace = useView((s) => s.inPlace);
  // Scenes play over the control plane, but the page Lessons hides them.
  useEscape(inPlace && returnToMap, inPlace === 'lessons' ? 'front' : 'view');
  useEffect(() => {
    return editorShown.subscribe(showBuildRoom);
  }, []);
  return (
    <main className="app" onMouseDownCapture={keepTypingFocus}>
      <Guard what="strip">
        <Bar />
      </Guard>
      {isLesson ? (
        <LateLessonLayout machines={machines} />
      ) : (
        <Room machines={machines} dock={dock} />
      )}
      {!isLesson &&
        createPortal(
          <Guard what="panel">
            <Dock />
          </Guard>,
          dock,
        )}
      {hasCluster && !isLesson && (
        <Guard what="strip">
          <Caption />
        </Guard>
      )}
    </main>
  );
}
