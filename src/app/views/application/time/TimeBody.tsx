import { use, useEffect, useMemo, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { TimeRecording } from '../../../../protocol/overTime.ts';
import { PicturePlace } from '../../../base/draw/Place.ts';
import { useRoom } from '../../../base/draw/useRoom.ts';
import { Loading } from '../../../base/kit/Loading.tsx';
import { useIsPinned } from '../../../base/kit/pinnable.ts';
import { can } from '../../../base/stores/permissions.ts';
import { setTimeSettings, useTimeSettings } from '../../../base/stores/timeSettings.ts';
import { useTime } from '../../../base/stores/timeStore.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import { ScrollCue } from '../ScrollCue.tsx';
import { choiceOf, settingsOf } from './choices.ts';
import { mediumFor } from './mediumFor.ts';
import { NoteList } from './NoteList.tsx';
import { TimePicture } from './picture/TimePicture.tsx';
import type { TimeChoice, TimePictureProps } from './picture/TimePictureProps.ts';
import { showNote } from './showNote.ts';
import { TimeTable } from './TimeTable.tsx';

/**
 * Returns the function that stores the reader's choice, until an action begins a new axis. The choice
 * in a link stays, because the axis also changes while the link's steps run.
 */
function useChoose(recording: TimeRecording): (choice: TimeChoice) => void {
  const { zero } = recording;
  const chosenZero = useRef<number>(undefined);
  useEffect(() => {
    if (chosenZero.current === undefined || chosenZero.current === zero) return;
    chosenZero.current = undefined;
    setTimeSettings({ row: '', closeup: '' });
  }, [zero]);
  return (choice) => {
    chosenZero.current = zero;
    setTimeSettings(settingsOf(choice, recording));
  };
}

/** The picture with the notes that it has no room for, or the table. */
export function TimeBody(
  props: Pick<TimePictureProps, 'recording' | 'explanation' | 'onAnnounce'>,
) {
  const { recording, explanation, onAnnounce } = props;
  const { notes, selected } = explanation;
  const { t } = useTranslation('overTime');
  const [size, setRoom, room] = useRoom();
  const isRunning = useTime(({ running }) => running);
  const isOnSlide = useIsPinned();
  const isProjected = useView(({ presenting }) => presenting) || isOnSlide;
  const medium = mediumFor(size.width, isProjected);
  const isLow = use(PicturePlace).dropsUnlit === true && medium === 'phone';
  const settings = useTimeSettings((all) => all);
  const choice = useMemo(
    () => choiceOf(settings, recording, selected),
    [settings, recording, selected],
  );
  const choose = useChoose(recording);
  // A picture that is removed while it has the focus gets no blur event.
  useEffect(() => {
    return () => onAnnounce('');
  }, [onAnnounce]);
  const editing = can('change') && !isProjected && { onNote: showNote };
  if (settings.table)
    return (
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll it
      <section className="over-time-room fills" aria-label={t('events')} tabIndex={0}>
        <NoteList notes={notes} {...editing} />
        <TimeTable recording={recording} notes={notes} />
      </section>
    );
  return (
    <div
      ref={setRoom}
      data-projected={isProjected || undefined}
      className={`over-time-room fills ${isLow ? 'shades-more' : ''}`}
    >
      {size.width === 0 ? (
        <Loading />
      ) : (
        <TimePicture
          {...props}
          {...editing}
          {...{ size, medium, choice, isLow }}
          isGrowing={isRunning && !isOnSlide}
          onChoice={choose}
        />
      )}
      <ScrollCue room={room} />
    </div>
  );
}
