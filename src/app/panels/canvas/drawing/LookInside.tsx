import { ChevronRight } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';

/** The link to the panel of the control plane. */
export function LookInside({ onPress }: { onPress: () => void }) {
  const { t } = useTranslation('canvas');
  return (
    <div className="look-inside">
      <Button
        look="link"
        className="band-link nopan"
        data-id="button/look-inside"
        onClick={onPress}
      >
        {t('lookInside')}
        <ChevronRight size={14} aria-hidden />
      </Button>
    </div>
  );
}
