import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Explained } from '../kit/Explained.tsx';
import { reveal } from '../kit/reveal.ts';
import { activeFile, useEditor } from '../stores/editorStore.ts';
import { deleteObject } from './deleteObject.ts';
import { StandingClock } from './StandingClock.tsx';

interface Props {
  /** Key of the object whose change was refused, and the manifest that was applied. */
  readonly object: string;
  readonly text: string;
  readonly onApply: () => void;
}

/** Offers to delete an object and apply its manifest again, as long as the manifest is unchanged. */
export function Recreate({ object, text, onApply }: Props) {
  const { t } = useTranslation('editor');
  const unchanged = useEditor((s) => activeFile(s).text === text);
  const [deleting, setDeleting] = useState(false);
  const [refusal, setRefusal] = useState('');
  const recreate = async (): Promise<void> => {
    const { active } = useEditor.getState();
    setDeleting(true);
    setRefusal('');
    try {
      if (!(await deleteObject(text, object))) return;
      useEditor.setState({ active, applied: '' });
      onApply();
    } catch (error) {
      setRefusal((error as Error).message);
    } finally {
      setDeleting(false);
    }
  };
  if (deleting)
    return (
      <span className="recreate">
        {t('recreating', { object })}
        <StandingClock />
      </span>
    );
  return (
    unchanged && (
      <span className="recreate">
        <button
          type="button"
          className="primary"
          data-id="button/recreate"
          title="kubectl replace --force"
          ref={reveal}
          onClick={() => void recreate()}
        >
          {t('recreate')}
        </button>
        {refusal !== '' && <Explained message={refusal} refusal />}
      </span>
    )
  );
}
