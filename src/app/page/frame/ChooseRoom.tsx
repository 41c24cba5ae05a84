import { useView } from '../../base/stores/viewStore.ts';
import { PanelBody } from './PanelBody.tsx';
import { Place } from './Place.tsx';
import type { RoomProps } from './RoomProps.ts';

/** The job Choose: the page Lessons. Details keeps the dock's shortcuts below it. */
export function ChooseRoom({ dock }: RoomProps) {
  const details = useView((s) => s.details);
  return (
    <div className="choose-room">
      <div className="panel">
        <PanelBody tab="lessons" />
      </div>
      {details && <Place part={dock} />}
    </div>
  );
}
