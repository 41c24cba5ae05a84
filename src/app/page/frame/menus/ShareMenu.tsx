import { CopyPlus, Link } from 'lucide-react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { fetchClicked } from '../../../base/kit/fetchLate.ts';
import { late } from '../../../base/kit/late.tsx';
import { MenuButton } from '../../../base/kit/MenuButton.tsx';
import { can } from '../../../base/stores/permissions.ts';
import { useStripOpen } from '../../recorder/stripOpen.ts';

const ShareEntries = late(async () => (await import('./ShareEntries.tsx')).ShareEntries);

interface Props {
  /** Shows the words beside the icons. */
  readonly named?: boolean;
  /** The moment to share is still being prepared, so the link's dialog opens after that. */
  readonly waits?: boolean;
  readonly onSlideAdded?: () => void;
}

/** Opens the menu for a link, a picture or a slide. While recording, the slide also has a button. */
export function ShareMenu({ named = false, waits = false, onSlideAdded }: Props) {
  const { t } = useTranslation('frame');
  const isRecording = useStripOpen();
  const [isAdding, setAdding] = useState(false);
  const canRecord = can('request') && can('saveWork');
  const add = async (): Promise<void> => {
    const recorder = await fetchClicked(() => import('../../recorder/addSlide.ts'));
    await recorder?.addSlide();
    if (recorder) onSlideAdded?.();
  };
  const onSlide = (): void => {
    setAdding(true);
    void add().finally(() => setAdding(false));
  };
  return (
    <>
      {canRecord && (isRecording || isAdding) && (
        <Button
          look="bare"
          icon={CopyPlus}
          label={t('addSlide')}
          data-id="button/add-slide"
          aria-busy={isAdding}
          onClick={onSlide}
        >
          {named && <span className="slide-word">{t('addSlide.short')}</span>}
        </Button>
      )}
      <MenuButton
        name={t('share')}
        dataId="button/share"
        className="btn bare"
        prefetch={ShareEntries.prefetch}
        renderMenu={(state) => (
          <ShareEntries {...state} waits={waits} onSlide={canRecord ? onSlide : undefined} />
        )}
      >
        <Link size={16} strokeWidth={1.75} aria-hidden className="ic" />
        {named && t('share')}
      </MenuButton>
    </>
  );
}
