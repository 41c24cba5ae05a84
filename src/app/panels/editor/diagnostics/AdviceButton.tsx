import { useTranslation } from 'react-i18next';
import { repairLabel } from '../../../../errors/manifestAdvice.ts';
import { repairedText } from '../../../../kubectl/repair/repairedText.ts';
import { useWorded } from '../../../base/i18n/useWorded.ts';
import { Button } from '../../../base/kit/Button.tsx';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import { useInExam } from '../../../base/stores/lessonStore.ts';
import { repairText } from '../change/applyChange.ts';
import { fixObject } from '../change/fixObject.ts';
import type { Advice } from './advice.ts';

interface Props {
  readonly file: EditorFile;
  readonly advice: Advice;
  readonly isUrgent: boolean;
}

/** Renders the button that follows a piece of advice, if it has a fix. */
export function AdviceButton({ file, advice, isUrgent }: Props) {
  const { t } = useTranslation('editor');
  const worded = useWorded();
  const isInExam = useInExam();
  const { code, fixed, change, edit } = advice;
  if (isInExam || (!change && !edit && fixed === undefined)) return null;
  return (
    <Button
      look={isUrgent ? 'primary' : 'outlined'}
      size="multiline"
      className="fix"
      data-id={`fix/${code}`}
      onClick={() =>
        void (change
          ? fixObject(change, change.edits)
          : repairText(file, fixed ?? repairedText(file.text, advice)))
      }
    >
      {change ? t('fix.shell') : worded(repairLabel(advice))}
    </Button>
  );
}
