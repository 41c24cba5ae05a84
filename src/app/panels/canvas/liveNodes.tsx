import { Globe, Pencil } from 'lucide-react';
import { memo } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { Controls } from '../../base/draw/Controls.tsx';
import { late } from '../../base/kit/late.tsx';
import { showBrowser } from '../../base/stores/browserRequested.ts';
import { editNode, useNodeEditor } from '../../base/stores/nodeEditorStore.ts';
import { can } from '../../base/stores/permissions.ts';
import { CLIENT_ICON, KubectlNode } from './drawing/KubectlNode.tsx';
import { MachineNode } from './drawing/MachineNode.tsx';
import type { MachineProps } from './drawing/MachineProps.ts';
import { MapButton } from './drawing/MapButton.tsx';
import { EXPECTED_MACHINE } from './facts/readMap.ts';
import type { LiveFacts } from './followMap.ts';
import { useLiveMarks } from './rules/liveMarkStore.ts';

const TileBody = late(async () => (await import('./TileBody.tsx')).TileBody);

/** Its label leaves out the node's name, by which scripts find the node's own button. */
function EditButton({ name }: { name: string }) {
  const isOpen = useNodeEditor((s) => s.open?.name === name);
  const { t } = useTranslation('canvas');
  return (
    <Controls>
      <MapButton
        look="disc"
        icon={Pencil}
        className="edit-node"
        aria-expanded={isOpen}
        data-id={`button/edit-node/${name}`}
        label={t('node.edit')}
        onClick={() => editNode(name)}
      />
    </Controls>
  );
}

interface MachineData extends Pick<MachineProps, 'card' | 'layout'>, Pick<LiveFacts, 'store'> {
  readonly index: number;
  readonly isEditable: boolean;
}

const Machine = memo(function Machine({ data }: { data: MachineData }) {
  const { store, card, layout, index, isEditable } = data;
  const { name } = card;
  const machine = useStore(store, (facts) => facts.machines[name] ?? EXPECTED_MACHINE);
  const common = useStore(store, (facts) => facts.common);
  const marks = useLiveMarks();
  const hasButton = isEditable && (layout.level === 'card' || machine.selected === `Node/${name}`);
  return (
    <MachineNode
      {...{ machine, common, marks, card, layout, index }}
      hasCountdown
      button={hasButton && <EditButton name={name} />}
      // The key makes a tile read its Pods again.
      tiles={<TileBody key={String(layout.details)} {...{ card, layout }} />}
    />
  );
});

const Kubectl = memo(function Kubectl() {
  return <KubectlNode isViewer={!can('change')} />;
});

/** The client at the Pod network. It leads to the docked browser of the Application view. */
const Browser = memo(function Browser() {
  const { t } = useTranslation('canvas');
  return (
    <li className="who browser" data-actor="client/browser">
      <MapButton tabIndex={0} data-id="button/visit" title={t('visit.hint')} onClick={showBrowser}>
        <Globe {...CLIENT_ICON} />
        {t('browser')}
      </MapButton>
    </li>
  );
});

/** The components of React Flow's nodes. */
export const NODE_TYPES = { machine: Machine, kubectl: Kubectl, browser: Browser };
