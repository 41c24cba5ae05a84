import { useTranslation } from 'react-i18next';
import { Group, Panel, Separator } from 'react-resizable-panels';
import { Guard } from '../../base/kit/Guard.tsx';
import { useRootClass } from '../../base/kit/useRootClass.ts';
import { useLeftSlide } from '../../base/stores/lectureStore.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { ControlPlaneFolded } from '../../panels/canvas/useLayout.ts';
import { Editor } from '../../panels/editor/Editor.tsx';
import { useDemoOfWorkers } from '../lectures/useDemoOfWorkers.ts';
import './lectureRoom.css';
import { SmallMapArea } from './MapArea.tsx';
import { Place } from './Place.tsx';
import type { RoomProps } from './RoomProps.ts';

/** The job Type during a lecture: the slide's file and view with the terminal, in the type size of a slide. */
export function LectureRoom({ machines, dock }: RoomProps) {
  const { t } = useTranslation('frame');
  // The pictures of Traffic need the whole height.
  const isTall = useView((s) => s.view === 'traffic');
  const hasFile = useLeftSlide().hasFile && !isTall;
  const isOfWorkers = useDemoOfWorkers();
  useRootClass('shows-live-demo');
  return (
    <Group className="panels lecture-room" orientation="horizontal" id="live">
      {hasFile && (
        <>
          <Panel id="editor" className="panel" defaultSize="33%" minSize={200} collapsible>
            <Guard what="panel">
              <Editor />
            </Guard>
          </Panel>
          <Separator aria-label={t('separator.editor')} />
        </>
      )}
      <Panel id="middle" minSize={500}>
        <Group
          orientation={isTall ? 'horizontal' : 'vertical'}
          id="live-middle"
          style={{ height: '100%' }}
        >
          <Panel id="upper" minSize={200}>
            <ControlPlaneFolded value={isOfWorkers}>
              <SmallMapArea machines={machines} />
            </ControlPlaneFolded>
          </Panel>
          <Separator aria-label={t('separator.dock')} />
          <Panel id="dock" className="panel" defaultSize="35%" minSize={120}>
            <Place part={dock} />
          </Panel>
        </Group>
      </Panel>
    </Group>
  );
}
