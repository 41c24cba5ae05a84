import { Eye, Globe, SquareTerminal } from 'lucide-react';
import { memo } from 'react';
import { useTranslation } from 'react-i18next';
import { can } from '../../base/stores/permissions.ts';
import { showBrowser } from '../../base/stores/browserRequested.ts';
import { MapButton } from './MapButton.tsx';

const ICON = { className: 'ic', size: 16, strokeWidth: 1.75, 'aria-hidden': true } as const;

/** Renders the browser client, which leads to the docked browser of the view Application. */
function Browser() {
  const { t } = useTranslation('canvas');
  return (
    <li className="who browser" data-actor="client/browser">
      <MapButton tabIndex={0} data-id="button/visit" title={t('visit.hint')} onClick={showBrowser}>
        <Globe {...ICON} />
        {t('browser')}
      </MapButton>
    </li>
  );
}

/** A client outside the cluster: kubectl at the API line, a browser at the Pod network. */
export const ClientNode = memo(function ClientNode({ data }: { data: { which: string } }) {
  if (data.which === 'browser') return <Browser />;
  if (!can('change')) {
    return (
      <li className="who viewer" data-id="client/view">
        <Eye {...ICON} />
        view
      </li>
    );
  }
  return (
    <li className="who" data-id="client/kubectl" data-actor="client/kubectl">
      <MapButton data-part="kubectl" translate="no">
        <SquareTerminal {...ICON} />
        kubectl
      </MapButton>
    </li>
  );
});
