import { Group, Panel, Separator, usePanelRef } from 'react-resizable-panels';
import { useCallback, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useMedia } from '../../base/kit/useMedia.ts';
import { setJob } from '../../base/stores/viewStore.ts';
import { ClusterNotes } from './ClusterNotes.tsx';
import { SmallMapArea } from './MapArea.tsx';
import { columnWidth, rememberWidth } from './panelSizes.ts';
import { Place } from './Place.tsx';
import type { LayoutProps } from './LayoutProps.ts';
import { useWindowResize } from './useWindowResize.ts';
import { ViewBar } from './ViewBar.tsx';

/** Windows without room for 100 characters beside the column. */
const NO_COLUMN = '(max-width: 1139px)';

function BesideColumn({ machines, dock }: LayoutProps) {
  const { t } = useTranslation('frame');
  const [width] = useState(columnWidth);
  const column = usePanelRef();
  useWindowResize(useCallback(() => column.current?.resize(columnWidth()), [column]));
  return (
    <Group
      className="panels"
      orientation="horizontal"
      id="typing"
      onLayoutChanged={rememberWidth('column', 'typing')}
    >
      <Panel
        id="column"
        panelRef={column}
        defaultSize={width}
        minSize={360}
        groupResizeBehavior="preserve-pixel-size"
      >
        <div className="room flex-column map-column">
          <SmallMapArea machines={machines} />
        </div>
      </Panel>
      <Separator aria-label={t('separator.column')} />
      <Panel id="dock" className="panel" minSize={420}>
        <Place part={dock} />
      </Panel>
    </Group>
  );
}

/** The job Type: the dock beside a column with the map. In a narrow window the map is only its tabs. */
export function TypeLayout(props: LayoutProps) {
  if (!useMedia(NO_COLUMN)) return <BesideColumn {...props} />;
  return (
    <div className="room flex-column">
      <div className="folded-map">
        <ViewBar isFolded onChosen={() => setJob('build')} />
        <ClusterNotes />
      </div>
      <div className="panel">
        <Place part={props.dock} />
      </div>
    </div>
  );
}
