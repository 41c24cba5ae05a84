import { ArrowLeftToLine, ArrowRightToLine } from 'lucide-react';
import type * as monaco from 'monaco-editor/editor';
import type { MouseEvent, RefObject } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';

/** The keys for YAML that a touchscreen's keyboard lacks or hides. */
export function IndentKeys({
  editor,
}: {
  editor: RefObject<monaco.editor.ICodeEditor | undefined>;
}) {
  const { t } = useTranslation('editor');
  const runs = (command: string, text?: string) => ({
    // The keyboard would close if the text lost the focus.
    onMouseDown: (event: MouseEvent) => event.preventDefault(),
    onClick: () => {
      editor.current?.focus();
      editor.current?.trigger('keyboard', command, { text });
    },
  });
  return (
    <div className="indent-keys">
      <Button icon={ArrowLeftToLine} label={t('outdent')} {...runs('outdent')} />
      <Button icon={ArrowRightToLine} label={t('indent')} {...runs('editor.action.indentLines')} />
      <Button {...runs('type', '-')}>-</Button>
      <Button {...runs('type', ':')}>:</Button>
    </div>
  );
}
