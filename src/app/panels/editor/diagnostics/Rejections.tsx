import { useDeferredValue } from 'react';
import { useTranslation } from 'react-i18next';
import { manifestAdvice } from '../../../../errors/manifestAdvice.ts';
import { useWorded } from '../../../base/i18n/useWorded.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { Explained, Verbatim } from '../../../base/kit/Explained.tsx';
import { late } from '../../../base/kit/late.tsx';
import { Mark } from '../../../base/kit/Mark.tsx';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import { activeFile, useEditor } from '../../../base/stores/editorStore.ts';
import { useInExam } from '../../../base/stores/lessonStore.ts';
import type { Rejection } from '../../../base/stores/rejections.ts';
import { showRejection } from '../../../base/stores/rejections.ts';
import { Recreate } from './Recreate.tsx';
import type { Advice } from './advice.ts';
import { adviceOn } from './advice.ts';
import { AdviceButton } from './AdviceButton.tsx';
import { useAdvice } from './useAdvice.ts';

const EnableGateway = late(async () => (await import('./EnableGateway.tsx')).EnableGateway);

interface ItemProps {
  readonly file: EditorFile;
  readonly rejection: Rejection;
  readonly advice: Advice | undefined;
}

function Item({ file, rejection, advice }: ItemProps) {
  const { t } = useTranslation('editor');
  const worded = useWorded();
  const isInExam = useInExam();
  const { message, recreate, needsGateway } = rejection;
  // The parser often stops on another line than the one to change.
  const { line } = advice ?? rejection;
  // The catalog explains the rules of validation in both languages.
  const isExplained = advice !== undefined && advice.code !== 'invalid';
  return (
    <li className="editor-note fail">
      <Mark name="error" />
      <div>
        <Button look="link" onClick={() => showRejection({ ...rejection, line }, true)}>
          {t(rejection.file === file.name ? 'line' : 'fileLine', { file: rejection.file, line })}
        </Button>{' '}
        {/* The repair comes first, so that a long message cannot push it out of view. */}
        {isExplained && (
          <>
            {worded(manifestAdvice(advice))} <AdviceButton file={file} advice={advice} isUrgent />
          </>
        )}
        {isExplained || isInExam ? <Verbatim message={message} /> : <Explained message={message} />}
        {recreate && <Recreate {...recreate} />}
        {needsGateway && <EnableGateway />}
      </div>
    </li>
  );
}

/** Renders each error of an Apply as a list item, with a link to its line and its repair. */
export function Rejections({ rejections }: { rejections: readonly Rejection[] }) {
  const file = useDeferredValue(useEditor(activeFile));
  const advice = useAdvice(file);
  return rejections.map((rejection, index) => (
    <Item
      key={index}
      file={file}
      rejection={rejection}
      advice={adviceOn(rejection, file, advice)}
    />
  ));
}
