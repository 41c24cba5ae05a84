import type { ComponentType } from 'react';
import { useTranslation } from 'react-i18next';
import { Guard } from '../../base/kit/Guard.tsx';
import { late } from '../../base/kit/late.tsx';
import { Loading } from '../../base/kit/Loading.tsx';
import type { PanelId } from '../../base/stores/panels.ts';
import { STANDALONE } from '../../base/stores/panelPlaces.ts';
import { loadPanel, panelName } from './panels.ts';

const BODIES = Object.fromEntries(
  STANDALONE.map((id) => [id, late(() => loadPanel(id), Loading) as ComponentType]),
) as Readonly<Record<PanelId, ComponentType>>;

/** The region of a panel. */
export function PanelBody({ tab }: { tab: PanelId }) {
  const { i18n } = useTranslation('frame');
  const Inside = BODIES[tab];
  return (
    <section
      className="body"
      id={`panel-${tab}`}
      aria-label={panelName(tab, i18n.language)}
      data-id={`region/${tab}`}
    >
      <Guard what="panel" about={tab}>
        <Inside />
      </Guard>
    </section>
  );
}
