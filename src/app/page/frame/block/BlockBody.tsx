import type { WheelEvent } from 'react';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { useShallow } from 'zustand/react/shallow';
import { parseKey } from '../../../../protocol/keys.ts';
import { LateApplicationView } from '../../../views/application/LateApplicationView.ts';
import type { ExpectedMachines } from '../../../panels/canvas/machineInputs.ts';
import { Editor } from '../../../panels/editor/Editor.tsx';
import { Inspector } from '../../../views/inspector/Inspector.tsx';
import { WhyOverlay } from '../../../views/inspector/why/WhyOverlay.tsx';
import { Select } from '../../../base/kit/choices.tsx';
import { Guard } from '../../../base/kit/Guard.tsx';
import { linkSteps } from '../../../base/link/address.ts';
import type { BlockPanel } from '../../../base/link/blockPanels.ts';
import { useLink } from '../../../base/link/linkStore.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { keyOfSelection } from '../../../base/stores/selectedKey.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import { openWhy, useWhy } from '../../../base/stores/whyStore.ts';
import { LateRules } from '../../../views/traffic/rules/LateRules.ts';
import { LateTrafficView } from '../../../views/traffic/view/LateTrafficView.ts';
import { podsToExplain } from '../link/podsToExplain.ts';
import { MapView } from '../MapView.tsx';
import { PanelBody } from '../PanelBody.tsx';
import { UsersStrip } from '../UsersStrip.tsx';

/** The wheel scrolls the host page; with Ctrl, or as a pinch, it zooms the picture. */
function leaveWheelToHost(event: WheelEvent): void {
  if (!event.ctrlKey) event.stopPropagation();
}

function FittingMap({ machines }: { machines: ExpectedMachines }) {
  return (
    <div className="body block-map">
      <MapView machines={machines} />
    </div>
  );
}

/** While the link's steps run, the editor still has the examples, which a quick reader would apply. */
function LinkedEditor() {
  const isEarly = useLink((s) => s.opening) && linkSteps(window.location).length > 0;
  return !isEarly && <Editor />;
}

const explain = (key: string): void => openWhy({ key }, key);

/** The scheduler's table with a choice of Pods; it follows the selection. */
function WhyTable() {
  const { t } = useTranslation('block');
  const pods = useCluster(useShallow(podsToExplain));
  const shown = useWhy((s) => (s.subject ? s.name : ''));
  const opening = useLink((s) => s.opening);
  const selected = keyOfSelection(useView((s) => s.selected));
  const [first] = pods;
  useEffect(() => {
    if (shown === '' && !opening && first !== undefined) explain(first);
  }, [shown, opening, first]);
  useEffect(() => {
    const { kind, fullName } = parseKey(selected);
    if (kind === 'Pod' && fullName !== useWhy.getState().name) explain(fullName);
  }, [selected]);
  if (shown === '') return <p className="notyet">{opening ? '' : t('noPods')}</p>;
  const choices = [...new Set([shown, ...pods])].sort();
  return (
    <div className="block-why">
      {choices.length > 1 && (
        <Select label="Pod" values={choices} value={shown} onChoose={explain} />
      )}
      <div>
        <WhyOverlay />
      </div>
    </div>
  );
}

interface Props {
  readonly panel: BlockPanel;
  readonly machines: ExpectedMachines;
}

function Content({ panel, machines }: Props) {
  if (panel === 'map') return <FittingMap machines={machines} />;
  if (panel === 'application')
    return (
      <>
        <LateApplicationView alone />
        <UsersStrip />
      </>
    );
  if (panel === 'editor') return <LinkedEditor />;
  if (panel === 'inspector') return <Inspector />;
  if (panel === 'path' || panel === 'race') return <LateTrafficView only={panel} />;
  if (panel === 'rules') return <LateRules />;
  return panel === 'why' ? <WhyTable /> : <PanelBody tab={panel} />;
}

/** One panel of a block. */
export function BlockBody(props: Props) {
  const hasCamera = props.panel === 'map' || props.panel === 'application';
  return (
    <div
      className="panel"
      data-shows={props.panel}
      onWheelCapture={hasCamera ? leaveWheelToHost : undefined}
    >
      <Guard what="panel" about={props.panel}>
        <Content {...props} />
      </Guard>
    </div>
  );
}
