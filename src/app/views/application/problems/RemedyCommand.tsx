import { Check, Copy } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { Finding } from '../../../../protocol/problems.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { CopyButton } from '../../../base/kit/CopyButton.tsx';
import { useReal } from '../../../base/stores/realStore.ts';
import { selectWhenThere } from '../../../base/stores/selectWhenThere.ts';
import { commandOf } from './commandOf.ts';

/** A problem's remedy on a real cluster: a command for the user's own terminal. A callout is too small for it, and leads to the inspector. */
export function RemedyCommand({ problem }: { readonly problem: Finding }) {
  const { t } = useTranslation('problems');
  const command = useReal((s) => commandOf(problem, s!));
  return (
    <>
      <Button
        look="link"
        className="problem-to-command"
        onClick={() => selectWhenThere(problem.object)}
      >
        {t('command.show')}
      </Button>
      <div className="problem-command" title={t('command')}>
        <code className="grow">
          {command
            .split(/( )/)
            .map((word, i) => (word === ' ' ? word : <span key={i}>{word}</span>))}
        </code>
        <CopyButton text={command} className="btn bare" dataId={`copy/${problem.id}`}>
          {(copied) => (
            <>
              {copied ? <Check size={15} aria-hidden /> : <Copy size={15} aria-hidden />}
              <span className="sr">{t(copied ? 'command.copied' : 'command.copy')}</span>
            </>
          )}
        </CopyButton>
      </div>
    </>
  );
}
