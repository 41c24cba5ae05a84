import { History, MousePointerClick, Play, SquareTerminal, ToggleRight, Zap } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { ManualLink } from '../../../base/kit/ManualLink.tsx';
import { DownloadAnswers } from '../../../base/download/DownloadAnswers.tsx';
import { Button, CloseButton } from '../../../base/kit/Button.tsx';
import { Dialog } from '../../../base/kit/Dialog.tsx';
import { RichText } from '../../../base/kit/RichText.tsx';
import { startCourse } from '../../curriculum/bar/startCourse.ts';
import { useIsOpen } from '../../../base/item/itemStore.ts';
import { openTab } from '../../../base/stores/viewStore.ts';
import { setKeysOpen } from '../useShortcuts.ts';
import './help.css';

/** The version in `package.json`, set by the build. */
declare const PACKAGE_VERSION: string;

const USES = [
  ['apply', Play],
  ['click', MousePointerClick],
  ['break', Zap],
  ['terminal', SquareTerminal],
  ['time', History],
  ['details', ToggleRight],
] as const;

const WORDS = ['pod', 'node', 'controlPlane', 'etcd', 'lease', 'service'] as const;

function Overview() {
  const { t } = useTranslation('help');
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a text that scrolls is scrolled by keys
    <section className="help-text" aria-label={t('uses')} tabIndex={0}>
      <ul className="spaced">
        {USES.map(([id, Icon]) => (
          <li key={id}>
            <Icon size={20} strokeWidth={1.75} aria-hidden />
            <p>
              <RichText text={t(`use.${id}`)} />
            </p>
          </li>
        ))}
      </ul>
      <h3>{t('words')}</h3>
      <dl className="spaced">
        {WORDS.map((id) => (
          <div key={id}>
            <dt>{t(`word.${id}`)}</dt>
            <dd>
              <RichText text={t(`meaning.${id}`)} />
            </dd>
          </div>
        ))}
      </dl>
    </section>
  );
}

/** Says what the page is, how it is used and what its words mean; leads to the lessons and the keys. */
export function HelpDialog({ onClose }: { onClose: () => void }) {
  const { t } = useTranslation('help');
  const inLesson = useIsOpen('lesson');
  const leaveFor = (open: () => void) => (): void => {
    onClose();
    open();
  };
  return (
    <Dialog className="help prose" title={t('title')} about={t('about')} onClose={onClose}>
      <CloseButton className="dialog-corner" onClick={onClose} />
      <DownloadAnswers />
      <Overview />
      <footer>
        <p className="fine-print help-version">
          {t('version', { version: PACKAGE_VERSION })} ·{' '}
          <a href="licenses.txt" target="_blank" rel="noreferrer">
            {t('licenses')}
          </a>
        </p>
        <ManualLink page="index" hasText />
        <Button data-id="help/keys" onClick={leaveFor(() => setKeysOpen(true))}>
          {t('keys', { ns: 'frame' })}
        </Button>
        <Button
          look={inLesson ? 'primary' : 'outlined'}
          data-id="help/lessons"
          onClick={leaveFor(() => openTab('lessons'))}
        >
          {t('lessons', { ns: 'frame' })}
        </Button>
        {!inLesson && (
          <Button
            look="primary"
            data-id="help/start-course"
            onClick={leaveFor(() => void startCourse())}
          >
            {t('startCourse')}
          </Button>
        )}
      </footer>
    </Dialog>
  );
}
