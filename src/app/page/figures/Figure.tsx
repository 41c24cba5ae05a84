import { ExternalLink } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { wholePage } from '../../base/link/wholePage.ts';
import { FIRST_SCREEN } from '../../base/screen/screenFields.ts';
import { Fault } from '../../base/kit/Fault.tsx';
import { RichText } from '../../base/kit/RichText.tsx';
import type { Press } from '../../views/scenes/ExampleRun.ts';
import './figures.css';

interface Props {
  /** Ends the name of its class. */
  readonly name: string;
  readonly label: string;
  /** Undefined while the cluster is prepared. */
  readonly caption: string | undefined;
  readonly error: unknown;
  readonly control: ReactNode;
  /** The buttons that walk through the sentences. */
  readonly steps?: ReactNode;
  readonly press: Press | undefined;
}

/** The frame of a small figure: its control, its picture and one sentence. */
export function Figure({ name, label, caption, error, control, steps, press }: Props) {
  const { t } = useTranslation('figures');
  return (
    <main className={`figure figure-${name}`} aria-label={label}>
      <fieldset className="figure-control" disabled={caption === undefined}>
        {control}
      </fieldset>
      <div className="figure-picture">
        {press?.scene.Large && <press.scene.Large beat={press.beat} />}
      </div>
      {error !== undefined && (
        <Fault what="panel" error={error} onAgain={() => location.reload()} />
      )}
      <footer className="prose">
        <output aria-live="polite" data-id="caption">
          <RichText text={caption ?? t('preparing')} />
        </output>
        {steps}
        <a
          href={wholePage([], { ...FIRST_SCREEN, view: 'cluster' })}
          target="_blank"
          rel="noopener"
          data-id="link/open"
          aria-label={t('block:open')}
          title={t('block:open')}
        >
          <ExternalLink size={16} aria-hidden />
        </a>
      </footer>
    </main>
  );
}
