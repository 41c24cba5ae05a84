import { useTranslation } from 'react-i18next';
import { Button } from './Button.tsx';
import { CopyButton } from './CopyButton.tsx';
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
  return (
    <section role="alert" className={`flex-column fault of-${what}`}>
      <h2 className="heading">{t(`${words}.title`)}</h2>
      <p className="prose">{t(`${words}.text`)}</p>
      <pre className="code-block pre-wrap">{what === 'late' ? reasonOf(error) : textOf(error)}</pre>
      <div className="fault-do flex-wrap">
        {onAgain && (
          <Button look="primary" data-id="button/again" onClick={onAgain}>
            {t('again')}
          </Button>
        )}
        <Button data-id="button/reload" onClick={() => window.location.reload()}>
          {t('reload')}
        </Button>
        <CopyButton text={textOf(error)}>{(copied) => t(copied ? 'copied' : 'copy')}</CopyButton>
        {onClose && <Button onClick={onClose}>{t('close')}</Button>}
      </div>
    </section>
  );
}
