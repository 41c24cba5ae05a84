import { use, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { PicturePlace } from '../../../base/draw/Place.ts';
import { useBox } from '../../../base/draw/useBox.ts';
import { Loading } from '../../../base/kit/Loading.tsx';
import { ScrollCue } from '../ScrollCue.tsx';
import { choiceOf } from './choices.ts';
import { mediumFor } from './mediumFor.ts';
import { NoteList } from './NoteList.tsx';
import { TimePicture } from './picture/TimePicture.tsx';
import type { TimePictureProps } from './picture/TimePictureProps.ts';
import { TimeTable } from './TimeTable.tsx';
import type { TimeSettings } from '../../../../protocol/timeSettings.ts';

interface Props extends Omit<TimePictureProps, 'size' | 'medium' | 'choice'> {
  readonly settings: TimeSettings;
  /** It is seen from a distance, so it has large type and cannot scroll. */
  readonly isProjected: boolean;
}

/** The picture with the notes that it has no space for, or the table. */
export function TimeBody({ settings, isProjected, ...props }: Props) {
  const { recording, explanation, onNote } = props;
  const { notes, selected } = explanation;
  const { t } = useTranslation('overTime');
  const [size, setBox, scroller] = useBox();
  const medium = mediumFor(size.width, isProjected);
  const isLow = use(PicturePlace).dropsUnlit === true && medium === 'phone';
  const choice = useMemo(
    () => choiceOf(settings, recording, selected),
    [settings, recording, selected],
  );
  if (settings.table)
    return (
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll it
      <section className="over-time-room fills" aria-label={t('events')} tabIndex={0}>
        <NoteList {...{ notes, onNote }} />
        <TimeTable recording={recording} notes={notes} />
      </section>
    );
  return (
    <div
      ref={setBox}
      data-projected={isProjected || undefined}
      className={`over-time-room fills ${isLow ? 'shades-more' : ''}`}
    >
      {size.width === 0 ? (
        <Loading />
      ) : (
        <TimePicture {...props} {...{ size, medium, choice, isLow }} />
      )}
      <ScrollCue scroller={scroller} />
    </div>
  );
}
