import { Eye, SquareTerminal } from 'lucide-react';
import { MapButton } from './MapButton.tsx';

export const CLIENT_ICON = {
  className: 'ic',
  size: 16,
  strokeWidth: 1.75,
  'aria-hidden': true,
} as const;

/** The client at the API line: kubectl, or what only reads a real cluster. */
export function KubectlNode({ isViewer }: { isViewer: boolean }) {
  if (isViewer) {
    return (
      <li className="who viewer" data-id="client/view">
        <Eye {...CLIENT_ICON} />
        view
      </li>
    );
  }
  return (
    <li className="who" data-id="client/kubectl" data-actor="client/kubectl">
      <MapButton data-part="kubectl" translate="no">
        <SquareTerminal {...CLIENT_ICON} />
        kubectl
      </MapButton>
    </li>
  );
}
