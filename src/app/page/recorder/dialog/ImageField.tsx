import { ImagePlus } from 'lucide-react';
import { useEffect, useEffectEvent, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';

interface Props {
  /** It replaces the image of a slide, instead of adding slides. */
  readonly replaces?: boolean;
  /** Gets at least one file, and returns why it was refused. */
  readonly onFiles: (files: readonly File[]) => Promise<string | undefined>;
}

/** Takes images that are chosen, or dropped or pasted anywhere while its dialog is open. */
export function ImageField({ replaces = false, onFiles }: Props) {
  const { t } = useTranslation('strip');
  const input = useRef<HTMLInputElement>(null);
  const [isBusy, setBusy] = useState(false);
  const [refusal, setRefusal] = useState<string>();
  const take = async (files: readonly File[]): Promise<void> => {
    if (isBusy || files.length === 0) return;
    setBusy(true);
    setRefusal(undefined);
    setRefusal(await onFiles(files));
    setBusy(false);
  };
  const receive = useEffectEvent((event: DragEvent | ClipboardEvent) => {
    const isPaste = 'clipboardData' in event;
    const data = isPaste ? event.clipboardData : event.dataTransfer;
    // Office programs copy a text together with a picture of it.
    const isTyped = isPaste && (event.target as Element).matches('input, textarea');
    if (!data?.files.length || (isTyped && data.types.includes('text/plain'))) return;
    event.preventDefault();
    event.stopPropagation();
    void take([...data.files]);
  });
  useEffect(() => {
    const listening = new AbortController();
    for (const type of ['drop', 'paste'] as const)
      window.addEventListener(type, (e) => receive(e), { capture: true, signal: listening.signal });
    return () => listening.abort();
  }, []);
  return (
    <div className="recorded-image">
      <Button
        look={replaces ? 'outlined' : 'primary'}
        icon={ImagePlus}
        aria-disabled={isBusy}
        onClick={() => isBusy || input.current!.click()}
      >
        {t(replaces ? 'image.replace' : 'image.choose')}
      </Button>
      <input
        ref={input}
        hidden
        type="file"
        accept="image/png,image/jpeg,image/webp,image/svg+xml"
        multiple={!replaces}
        data-id="recording/image"
        onChange={({ currentTarget }) => {
          void take([...(currentTarget.files ?? [])]);
          currentTarget.value = '';
        }}
      />
      <output>{t(isBusy ? 'image.reading' : 'image.drop')}</output>
      <p className="fine-print">{t('image.limit')}</p>
      {refusal && (
        <p className="error-note" role="alert">
          {refusal}
        </p>
      )}
    </div>
  );
}
