import { useTranslation } from 'react-i18next';
import { obstacle } from './drawn.ts';
import { Button } from './Button.tsx';
import { CopyButton } from './CopyButton.tsx';
import { LateError } from './fetchLate.ts';
import './fault.css';

/** What has failed: the whole page, a panel, a narrow bar, or code that was not fetched. */
export type FaultOf = 'page' | 'panel' | 'strip' | 'late';

/** The error with its stack; some browsers leave the message out of it. */
function textOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const { stack = '' } = error;
  return stack.includes(error.message) ? stack : `${String(error)}\n${stack}`;
}

/** Returns the browser's error message for code that failed to load. */
function reasonOf(error: unknown): string {
  const cause = error instanceof Error ? (error.cause ?? error) : error;
  return cause instanceof Error ? cause.message : String(cause);
}

/** Keeps an error's message and stack folded away until someone asks for them. */
export function ErrorDetails({ text }: { readonly text: string }) {
  const { t } = useTranslation('faults');
  return (
    <details className="error-details">
      <summary>{t('details')}</summary>
      <pre className="code-block pre-wrap">{text}</pre>
    </details>
  );
}

interface Props {
  readonly what: FaultOf;
  readonly error: unknown;
  readonly onAgain?: (() => void) | undefined;
  readonly onClose?: () => void;
}

/** Renders a failure with its actions: try again, reload, copy the error. */
export function Fault({ what, error, onAgain, onClose }: Props) {
  const { t } = useTranslation('faults');
  const words = what === 'strip' ? 'panel' : what;
  const needsReload = error instanceof LateError && error.isRepeated;
  return (
    <section ref={obstacle} role="alert" className={`flex-column fault of-${what}`}>
      <h2 className="heading">{t(`${words}.title`)}</h2>
      <p className="prose">{t(needsReload ? 'late.reload' : `${words}.text`)}</p>
      <div className="fault-do flex-wrap">
        {onAgain && (
          <Button
            look={needsReload ? 'outlined' : 'primary'}
            data-id="button/again"
            onClick={onAgain}
          >
            {t('again')}
          </Button>
        )}
        <Button
          look={needsReload ? 'primary' : 'outlined'}
          data-id="button/reload"
          onClick={() => window.location.reload()}
        >
          {t('reload')}
        </Button>
        <CopyButton text={textOf(error)}>{(copied) => t(copied ? 'copied' : 'copy')}</CopyButton>
        {onClose && <Button onClick={onClose}>{t('close')}</Button>}
      </div>
      <ErrorDetails text={what === 'late' ? reasonOf(error) : textOf(error)} />
    </section>
  );
}
