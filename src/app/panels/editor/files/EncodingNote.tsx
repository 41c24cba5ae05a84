import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { activeFile, revealLine, useEditor } from '../../../base/stores/editorStore.ts';
import { convertFile, readingsOf } from '../opening/convertFile.ts';
import { readContent } from '../opening/fileContents.ts';
import './files.css';

/** The buttons that convert a file to UTF-8. The focus then moves to the line that could not be read. */
export function ReopenButtons({ name, line }: { name: string; line: number }) {
  const { t } = useTranslation('files');
  const content = useEditor(() => readContent(name) ?? '');
  const readings = useMemo(() => readingsOf(name, content), [name, content]);
  return (
    <div className="flex-wrap reopen">
      {readings.map(({ encoding, text }) => (
        <Button
          key={encoding}
          look={encoding === 'euc-kr' ? 'primary' : 'outlined'}
          data-id={`button/reopen-${encoding}`}
          onClick={() => {
            convertFile(name, text);
            // On a touchscreen, the caret would bring up the keyboard.
            revealLine(line, 1, !matchMedia('(pointer: coarse)').matches);
          }}
        >
          {t(`reopen.${encoding}`)}
        </Button>
      ))}
    </div>
  );
}

/** Says why the active file is read-only, and offers to convert it. */
export function EncodingNote({ line }: { line: number }) {
  const { t } = useTranslation('files');
  const name = useEditor((s) => activeFile(s).name);
  return (
    <div className="files-note encoding prose" data-id="files/encoding">
      <div className="flex-column grow">
        <output>{t('readOnly', { name, line })}</output>
        <ReopenButtons name={name} line={line} />
      </div>
    </div>
  );
}
