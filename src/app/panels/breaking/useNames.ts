import { useTranslation } from 'react-i18next';
import { hasText } from '../../base/kit/translate.ts';
import type { UsualFault } from '../../../course/scenarios/faults/UsualFault.ts';

/** Returns functions that name a component and a fault in the page's language. */
export function useNames() {
  const { t, i18n } = useTranslation('breaking');
  return {
    nameOf: (component: string): string => {
      const key = `breaking:name.${component}`;
      return hasText(key) ? t(key) : component;
    },
    titleOf: ({ title }: UsualFault): string => (i18n.language === 'ko' ? title.ko : title.en),
  };
}
