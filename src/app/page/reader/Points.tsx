import { Check, Copy } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { Text } from '../../../course/lessons/Lesson.ts';
import { CopyButton } from '../../base/kit/CopyButton.tsx';
import { Code } from '../../base/kit/RichText.tsx';
import { LessonText } from '../curriculum/LessonText.tsx';
import './points.css';

function Command({ command }: { command: string }) {
  const { t } = useTranslation('reader');
  return (
    <li className="passage-command">
      <Code text={command} />
      <CopyButton text={command} className="unstyled centring" dataId="reader/copy">
        {(isCopied) =>
          isCopied ? (
            <Check size={16} aria-label={t('copied')} />
          ) : (
            <Copy size={16} aria-label={t('copy', { command })} />
          )
        }
      </CopyButton>
    </li>
  );
}

/** The points of a recap. One that is only code can be copied. */
export function Points({ points, language }: { points: readonly Text[]; language: string }) {
  return (
    <ul>
      {[...points.entries()].map(([index, point]) =>
        typeof point === 'string' && /^`[^`]+`$/.test(point) ? (
          <Command key={index} command={point.slice(1, -1)} />
        ) : (
          <li key={index}>
            <LessonText text={point} language={language} />
          </li>
        ),
      )}
    </ul>
  );
}
