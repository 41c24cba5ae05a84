import { Ellipsis, Redo2, Share2, Undo2 } from 'lucide-react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Button, IconButton } from '../../../base/kit/Button.tsx';
import { LazyMenu } from '../../../base/kit/LazyMenu.tsx';
import { editRecording, presentRecording } from '../openRecording.ts';
import { endRecording, renameLecture } from '../recordingStore.ts';
import { ShareRecording } from '../sharing/ShareRecording.tsx';
import { showNotice, useRecording } from '../useRecording.ts';
import { travel } from './slideActions.ts';
import { focusSlide } from './stripStore.ts';

function Title() {
  const { t } = useTranslation(['strip', 'recording']);
  const title = useRecording((state) => state.recording?.title);
  const [typed, setTyped] = useState<string>();
  if (title === undefined) return <b className="recorded-title">{t('recording:strip')}</b>;
  return (
    <input
      className="recorded-title"
      aria-label={t('title')}
      title={t('title')}
      data-id="recording/title"
      value={typed ?? title}
      onChange={({ target: { value } }) => {
        setTyped(value);
        if (value.trim()) renameLecture(value);
      }}
      onBlur={() => setTyped(undefined)}
    />
  );
}

function TravelButton({ direction }: { direction: 'undo' | 'redo' }) {
  const { t } = useTranslation('keys');
  const isPossible = useRecording((state) => state[`${direction}able`].length > 0);
  return (
    <IconButton
      size="small"
      icon={direction === 'undo' ? Undo2 : Redo2}
      label={t(`slides.${direction}`)}
      data-id={`recording/${direction}`}
      // A disabled button would lose the focus, and the next Ctrl+Z would undo the cluster.
      aria-disabled={!isPossible}
      onClick={() => travel(direction)}
    />
  );
}

function Tools() {
  const { t } = useTranslation('strip');
  const [isSharing, setSharing] = useState(false);
  const shared = useRecording((state) => isSharing && state.recording);
  const startAnother = (): void => {
    endRecording();
    showNotice({ text: t('ended') });
    focusSlide(undefined);
  };
  const entries = () => [
    { id: 'print', label: t('print'), act: () => void presentRecording('handout') },
    { id: 'editor', label: t('editor'), act: () => void editRecording() },
    { id: 'another', label: t('another'), apart: true, act: startAnother },
  ];
  return (
    <div className="recorded-tools flex-row">
      <Button
        icon={Share2}
        label={t('share')}
        data-id="recording/share"
        onClick={() => setSharing(true)}
      >
        <span>{t('share')}</span>
      </Button>
      <LazyMenu name={t('more')} dataId="recording/more" className="btn bare" entries={entries}>
        <Ellipsis size={16} aria-hidden />
      </LazyMenu>
      {shared && <ShareRecording recording={shared} onClose={() => setSharing(false)} />}
    </div>
  );
}

/** The lecture's title and buttons, and the result of the last action. */
export function StripHeader() {
  const { t } = useTranslation('strip');
  const result = useRecording(({ notice }) => (notice?.tone ? undefined : notice?.text));
  const hasSlides = useRecording((state) => Boolean(state.recording?.slides.length));
  return (
    <header>
      <div className="recorded-heading flex-row">
        <Title />
        <TravelButton direction="undo" />
        <TravelButton direction="redo" />
      </div>
      <p className="fine-print cut" title={result}>
        <output>{result}</output>
        {!result && hasSlides && t('hint')}
      </p>
      {hasSlides && <Tools />}
    </header>
  );
}
