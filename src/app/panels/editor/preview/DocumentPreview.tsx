import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { Explained } from '../../../base/kit/Explained.tsx';
import { revealLine } from '../../../base/stores/editorStore.ts';
import { useCausesHidden } from '../../../base/stores/lessonStore.ts';
import { openWhy } from '../../../base/stores/whyStore.ts';
import { ownWarning } from '../apply/ownWarning.ts';
import type { DocumentDiff } from './diffOf.ts';
import type { ObjectOutlook, Outcome } from './outcomeOf.ts';
import { PodsAhead } from './PodsAhead.tsx';
import { Verbatim } from '../../../base/kit/Verbatim.tsx';

const SIGN = { same: ' ', added: '+', removed: '−', folded: '⋯' } as const;

/** Lines of a diff that are drawn: a manifest may hold a megabyte. */
const LINES_MAX = 2000;

function Warning({ message }: { message: string }) {
  const { t } = useTranslation('editor');
  const own = ownWarning(message, t);
  return own ? <p>{own}</p> : <p className="mono">Warning: {message}</p>;
}

function Changes({ diff }: { diff: DocumentDiff }) {
  const { t } = useTranslation('preview');
  const { lines, kind } = diff;
  if (lines.length === 0) {
    return kind === 'configured' ? <p className="dim">{t('noteOnly')}</p> : null;
  }
  return (
    <Verbatim className="code-block">
      {lines.slice(0, LINES_MAX).map((l, i) => (
        <div key={i} className={l.kind}>
          {SIGN[l.kind]} {l.kind === 'folded' ? t('folded', { lines: l.text }) : l.text}
        </div>
      ))}
      {lines.length > LINES_MAX && t('moreLines', { count: lines.length - LINES_MAX })}
    </Verbatim>
  );
}

interface Props {
  readonly diff: DocumentDiff;
  readonly ahead: ObjectOutlook | undefined;
  readonly outcome: Outcome | undefined;
  /** Shown open at first. */
  readonly open: boolean;
  readonly onClose: () => void;
}

/** Renders one document's diff and predicted outcome. */
export function DocumentPreview({ diff, ahead, outcome, open: first, onClose }: Props) {
  const { t } = useTranslation('preview');
  const [chosen, choose] = useState<boolean>();
  const open = chosen ?? first;
  const foresees = !useCausesHidden();
  const { pod, name, line, kind, message } = diff;
  const where = (): void => {
    onClose();
    if (pod) openWhy({ pod }, name.replace(/^\w+\//, ''));
  };
  const toLine = (): void => {
    onClose();
    revealLine(line);
  };
  return (
    <li className="diff">
      <details open={open}>
        <summary
          className="flex-wrap"
          onClick={(e) => {
            e.preventDefault();
            choose(!open);
          }}
        >
          <span className="mono diff-name">{name === '' ? t('line', { line }) : name}</span>{' '}
          <span className={kind === 'failed' ? 'error-text' : 'dim'}>{t(`kind.${kind}`)}</span>
          {foresees && outcome && (
            <span className={`outcome ${outcome.tone}`}>{t(outcome.text, outcome.params)}</span>
          )}
        </summary>
        {open && (
          <div className="diff-body flex-column">
            {message !== '' && (
              <p className="error-text pre-wrap mono">
                <Button look="link" onClick={toLine}>
                  {t('line', { line })}
                </Button>{' '}
                <Explained message={message} />
              </p>
            )}
            {diff.warnings.map((w) => (
              <Warning key={w} message={w} />
            ))}
            {foresees && ahead && <PodsAhead ahead={ahead} />}
            {foresees && pod && (
              <Button look="link" data-id="button/where" onClick={where}>
                {t('where')}
              </Button>
            )}
            <Changes diff={diff} />
          </div>
        )}
      </details>
    </li>
  );
}
