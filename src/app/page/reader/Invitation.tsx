import { MousePointerClick } from 'lucide-react';
import { useId } from 'react';
import { useTranslation } from 'react-i18next';
import { splitHeadline } from '../../../course/lessons/lecture/prose.ts';
import type { Text } from '../../../course/lessons/Lesson.ts';
import { versionIn } from '../../base/i18n/versionIn.ts';
import { Button } from '../../base/kit/Button.tsx';
import { LessonText } from '../curriculum/LessonText.tsx';
import { selectPassage, useRehearsed } from '../lectures/articleStore.ts';
import type { Passage } from './passages.ts';
import { openLiveCluster } from './readerActions.ts';

interface Props {
  readonly passage: Passage;
  /** The text of its task. */
  readonly text: Text;
  readonly language: string;
}

/** The headline of a passage's task, with its button. The rest names controls that only the live picture has. */
export function Invitation({ passage, text, language }: Props) {
  const { t, i18n } = useTranslation('reader');
  const { lang, words } = versionIn(text, i18n.language, language);
  const [headline] = splitHeadline(words, true);
  const id = useId();
  const isOpen = useRehearsed((rehearsed) => rehearsed !== undefined);
  return (
    <div className="passage-invitation">
      <p id={id}>
        <LessonText
          text={{ [lang]: headline }}
          vars={passage.run?.vars ?? {}}
          language={language}
        />
      </p>
      <Button
        look="primary"
        icon={MousePointerClick}
        data-id="reader/try"
        aria-describedby={id}
        disabled={!isOpen}
        onClick={() => {
          selectPassage(passage);
          void openLiveCluster();
        }}
      >
        {t('live')}
      </Button>
    </div>
  );
}
