import { PanelBody } from './PanelBody.tsx';

/** The job Choose: the page Lessons. */
export function ChooseLayout() {
  return (
    <div className="choose-room">
      <div className="panel">
        <PanelBody tab="lessons" />
      </div>
    </div>
  );
}
