import type { ComponentType } from 'react';
import { useTranslation } from 'react-i18next';
import { Guard } from '../../base/kit/Guard.tsx';
import { HiddenNote } from '../../base/kit/HiddenNote.tsx';
import { late } from '../../base/kit/late.tsx';
import { Loading } from '../../base/kit/Loading.tsx';
import { useCausesHidden } from '../../base/stores/lessonStore.ts';
import type { PanelId } from '../../base/stores/panels.ts';
import { PANELS } from '../../base/stores/panels.ts';
import { loadPanel, panelName } from './panels.ts';

const BODIES = Object.fromEntries(
  PANELS.map((id) => [id, late(() => loadPanel(id), Loading) as ComponentType]),
) as Readonly<Record<PanelId, ComponentType>>;

/** Panels that explain why a request fails. */
const EXPLAINING = new Set<PanelId>(['traffic', 'rules']);

/** The region of a panel. */
export function PanelBody({ tab }: { tab: PanelId }) {
  const { i18n } = useTranslation('frame');
  const Inside = BODIES[tab];
  const hidden = useCausesHidden() && EXPLAINING.has(tab);
  return (
    <section
      className="body"
      id={`panel-${tab}`}
      aria-label={panelName(tab, i18n.language)}
      data-id={`region/${tab}`}
    >
      <Guard what="panel" about={tab}>
        {hidden ? <HiddenNote about="panel" /> : <Inside />}
      </Guard>
    </section>
  );
}
