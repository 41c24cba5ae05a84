import { useId } from 'react';
import { useTranslation } from 'react-i18next';
import { SECOND } from '../../../../engine/sim/time.ts';
import { useWorded } from '../../../base/i18n/useWorded.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { reveal } from '../../../base/kit/reveal.ts';
import { useAsked } from '../../../base/session/useAsked.ts';
import { activeFile, useEditor, activateFile } from '../../../base/stores/editorStore.ts';
import { useTime } from '../../../base/stores/timeStore.ts';
import { recreateObject } from '../change/applyChange.ts';

interface Props {
  /** Key of the object whose change was refused, and the manifest that was applied. */
  readonly object: string;
  readonly text: string;
  /** Its file, if that is not the active one. */
  readonly file: string | undefined;
}

/** Offers to delete an object and apply its manifest again, as long as the manifest is unchanged. */
export function Recreate({ object, text, file }: Props) {
  const { t } = useTranslation('diagnostics');
  const worded = useWorded();
  const warning = useId();
  const second = useTime((s) => Math.floor(s.now / SECOND));
  const { asking, value: files } = useAsked({ ask: 'lostFiles', key: object }, second);
  const source = useEditor((s) => s.files.find(({ name }) => name === file) ?? activeFile(s));
  if (source.text !== text || asking) return null;
  const recreate = (): void => {
    activateFile(source.id);
    void recreateObject(text, object);
  };
  return (
    <>
      {files && (
        <strong id={warning} className="explanation">
          {t('recreate.deletes', { files: worded(files) })}
        </strong>
      )}
      <Button
        look="primary"
        size="multiline"
        data-id="button/recreate"
        aria-describedby={files && warning}
        ref={reveal}
        onClick={recreate}
      >
        {t('recreate')}
      </Button>
    </>
  );
}
