import { createPortal } from 'react-dom';
import { NodeCard } from '../../base/draw/cards.tsx';
import { nodeModel } from '../../base/draw/nodeModel.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';

/** Lists the control plane's nodes below the title of their band, while the editor covers their cards. */
export function ControlPlaneList() {
  const nodes = Object.values(useCluster((s) => s.nodes)).filter((node) => node.controlPlane);
  const title = document.querySelector('.stage .band.controlPlane:not(.above) > .band-title');
  return (
    title &&
    createPortal(
      <div className="node-editor-plane" aria-hidden>
        {nodes.map((node) => (
          <NodeCard key={node.name} node={nodeModel(node)} title={node.name} />
        ))}
      </div>,
      title,
    )
  );
}
