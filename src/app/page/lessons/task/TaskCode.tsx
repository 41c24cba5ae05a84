import { Check, Copy, Play } from 'lucide-react';
import { useId } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { CopyButton } from '../../../base/kit/CopyButton.tsx';
import { Code } from '../../../base/kit/RichText.tsx';
import { typeInTerminal } from '../../../base/stores/terminalLines.ts';
import { commandUse } from './commandUse.ts';

/** Code in a task. A command can be copied, and a click runs a complete one in the terminal. */
export function TaskCode({ text }: { text: string }) {
  const use = commandUse(text);
  return use ? <TaskCommand text={text} use={use} /> : <Code text={text} />;
}

/** A command with its button to copy it, and with `run` also as a button that runs it. */
export function TaskCommand({ text, use }: { text: string; use: 'run' | 'copy' }) {
  const { t } = useTranslation('lessons');
  const id = useId();
  return (
    <span className="task-command">
      {use === 'run' ? (
        // Unlike a button's content, its label can wrap within the sentence.
        <label htmlFor={id} title={t('command.run')}>
          <Button id={id} look="plain" data-id="lesson/run" onClick={() => typeInTerminal(text)}>
            <Play size={10} fill="currentColor" className="ic" aria-hidden />
          </Button>
          <Code text={text} />
        </label>
      ) : (
        <Code text={text} />
      )}
      <CopyButton text={text} className="unstyled" dataId="lesson/copy">
        {(copied) =>
          copied ? (
            <Check size={13} aria-label={t('command.copied')} />
          ) : (
            <Copy size={13} aria-label={t('command.copy')} />
          )
        }
      </CopyButton>
    </span>
  );
}
