import { useTranslation } from 'react-i18next';
import type { LectureStep } from '../../../course/lessons/lecture/Lecture.ts';
import { versionIn } from '../../base/i18n/versionIn.ts';
import { LessonText } from '../curriculum/LessonText.tsx';

interface Props {
  readonly step: LectureStep;
  readonly language: string;
  readonly heading: string;
  /** Paper cannot be clicked, so it needs the whole URL. */
  readonly isPrinted?: boolean;
}

/** A recap's links to other sites. Each shows its host, because anyone can write a lecture. */
export function FurtherReading({ step, language, heading, isPrinted }: Props) {
  const { i18n } = useTranslation('lecture');
  if (step.kind !== 'recap' || !step.reading) return null;
  return (
    <>
      <h3>{heading}</h3>
      <ul>
        {[...step.reading.entries()].map(([index, { text, url }]) => {
          const { href, host } = new URL(versionIn(url, i18n.language, language).words);
          return (
            <li key={index}>
              <a className="link" href={href} target="_blank" rel="noreferrer">
                <LessonText {...{ text, language }} />
              </a>{' '}
              <small className="dim">{isPrinted ? href : host}</small>
            </li>
          );
        })}
      </ul>
    </>
  );
}
