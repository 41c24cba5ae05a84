import { useTranslation } from 'react-i18next';
import type { UsualFault } from '../../../scenarios/faults/UsualFault.ts';

/** Returns functions that name a component and a fault in the page's language. */
export function useNames() {
  const { t, i18n } = useTranslation('breaking');
  return {
    nameOf: (component: string): string =>
      i18n.exists(`name.${component}`, { ns: 'breaking' }) ? t(`name.${component}`) : component,
    titleOf: ({ title }: UsualFault): string => (i18n.language === 'ko' ? title.ko : title.en),
  };
}
