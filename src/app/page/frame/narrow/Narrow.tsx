import { useEffect } from 'react';
import type { ExpectedMachines } from '../../../panels/canvas/machineInputs.ts';
import { LateCompare } from '../../../panels/editor/compose/lateCompose.ts';
import { Headline } from '../../../panels/editor/Headline.tsx';
import { LateLessonLayout, useLessonRoom } from '../lesson/lateLessonLayout.ts';
import { editorShown } from '../../../base/stores/editorStore.ts';
import { returnToMap, useView } from '../../../base/stores/viewStore.ts';
import { ChooseLayout } from '../ChooseLayout.tsx';
import { ClusterNotes } from '../ClusterNotes.tsx';
import { ViewBar } from '../ViewBar.tsx';
import { Head } from './Head.tsx';
import './narrow.css';
import { Stacked, uncoverMap } from './Stacked.tsx';
import { useHeightAboveKeys } from './useHeightAboveKeys.ts';

/** The frame of a phone, and of any window that is enlarged. */
export function Narrow({ machines }: { machines: ExpectedMachines }) {
  const height = useHeightAboveKeys();
  const compares = useView((s) => s.job === 'compare' && !s.inPlace);
  const isCourse = useView((s) => s.inPlace === 'lessons');
  const isLesson = useLessonRoom();
  useEffect(() => {
    return isCourse ? editorShown.subscribe(returnToMap) : undefined;
  }, [isCourse]);
  if (compares || isCourse)
    return (
      <main className="narrow">
        <Head />
        {isCourse ? <ChooseLayout /> : <LateCompare />}
      </main>
    );
  return (
    <main className={height ? 'narrow keys-up' : 'narrow'} style={{ height }}>
      <Head />
      {isLesson ? (
        <LateLessonLayout machines={machines} />
      ) : (
        <>
          <Headline />
          <ViewBar onChosen={uncoverMap} />
          <ClusterNotes />
          <Stacked machines={machines} />
        </>
      )}
    </main>
  );
}
