import { ArrowLeft } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import { readOpenItem } from '../../base/item/itemStore.ts';
import { returnToMap } from '../../base/stores/viewStore.ts';
import { handedIn } from '../../base/session/handedIn.ts';
import { siblingUrl } from '../../base/link/experimentUrl.ts';

async function returnHome(): Promise<void> {
  if (readOpenItem().lesson !== 'none') await handedIn().moveTo(siblingUrl({}));
  else returnToMap();
}

/** Leads from a lesson or from the page Lessons to the visitor's own cluster. */
export function BackToMyCluster() {
  const { t } = useTranslation('frame');
  return (
    <Button
      look="bare"
      icon={ArrowLeft}
      data-id="button/my-cluster"
      onClick={() => void returnHome()}
    >
      {t('myCluster')}
    </Button>
  );
}
