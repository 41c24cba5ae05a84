import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { useEscape } from '../../../base/kit/useEscape.ts';
import { traitsOf } from '../../../../engine/api/Dataplane.ts';
import { closeRules, useTrafficTab } from '../../../base/stores/trafficTab.ts';
import { LateRules } from '../rules/LateRules.ts';
import { useTraffic } from './trafficStore.ts';

function OpenDrawer() {
  const { t } = useTranslation('trafficView');
  const drawer = useRef<HTMLElement>(null);
  const rule = useTrafficTab((s) => s.rules?.rule);
  const request = useTraffic((s) => s.request);
  const node = useTraffic((s) => (s.request ?? s).setting?.node.name);
  const mode = useTraffic((s) => s.setting?.mode);
  useEscape(closeRules);
  useEffect(() => {
    const [element, opener] = [drawer.current!, document.activeElement];
    // In a small window, the picture that it covers begins below the modes.
    element.scrollIntoView({ block: 'nearest' });
    return () => {
      const isLost =
        document.activeElement === document.body || element.contains(document.activeElement);
      if (isLost && opener instanceof HTMLElement) opener.focus();
    };
  }, []);
  return (
    <aside
      ref={drawer}
      className="rules-drawer floating"
      aria-label={t('frame:panel.rules')}
      data-lookup={mode && !traitsOf(mode).listsRules}
    >
      <LateRules {...{ node, request, rule }} onClose={closeRules} />
    </aside>
  );
}

/** The rules' text over the backends, while it is open. */
export function RulesDrawer() {
  return useTrafficTab((s) => s.rules !== undefined) && <OpenDrawer />;
}
