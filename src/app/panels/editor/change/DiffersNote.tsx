import { ChevronDown, EqualNot } from 'lucide-react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { activeFile, lightLines, revealLine, useEditor } from '../../../base/stores/editorStore.ts';
import { useDifferences } from './useDifferences.ts';

/** Says that the active file differs from the cluster, and on request where. */
export function DiffersNote() {
  const { t } = useTranslation('editor');
  const differences = useDifferences();
  const [isOpen, setOpen] = useState(false);
  if (differences.length === 0) return null;
  const toggle = (): void => {
    if (!isOpen)
      lightLines(
        activeFile(useEditor.getState()),
        differences.map(({ line }) => line),
        false,
      );
    setOpen(!isOpen);
  };
  return (
    <div className="differs-note" data-id="editor/differs">
      <Button
        look="plain"
        className="answer-tally flex-row"
        aria-expanded={isOpen}
        onClick={toggle}
      >
        <EqualNot size={14} aria-hidden />
        {t('differs')}
        <ChevronDown size={14} aria-hidden />
      </Button>
      {isOpen && (
        <ul>
          {differences.map(({ sort, line, name, value }, index) => (
            <li key={index}>
              <Button look="link" onClick={() => revealLine(line)}>
                {t('line', { line })}
              </Button>{' '}
              {t(`differs.${sort}`, { name, value })}
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}
