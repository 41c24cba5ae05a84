import { useEffect, useRef } from 'react';
import type { TimeRecording } from '../../../../protocol/overTime.ts';
import { can } from '../../../base/stores/permissions.ts';
import { setTimeSettings, useTimeSettings } from '../../../base/stores/timeSettings.ts';
import { useTime } from '../../../base/stores/timeStore.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import { settingsOf } from './choices.ts';
import type { TimeChoice, TimePictureProps } from './picture/TimePictureProps.ts';
import { showNote } from './showNote.ts';
import { TimeBody } from './TimeBody.tsx';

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

/** The picture with the reader's choices, which it changes. */
export function LiveBody(
  props: Pick<TimePictureProps, 'recording' | 'explanation' | 'onAnnounce'>,
) {
  const { recording, onAnnounce } = props;
  const isGrowing = useTime(({ running }) => running);
  const isProjected = useView(({ presenting }) => presenting);
  const settings = useTimeSettings();
  const onChoice = useChoose(recording);
  // A picture that is removed while it has the keyboard focus gets no blur event.
  useEffect(() => {
    return () => onAnnounce('');
  }, [onAnnounce]);
  const editing = can('change') && !isProjected && { onNote: showNote };
  return <TimeBody {...props} {...editing} {...{ settings, isGrowing, isProjected, onChoice }} />;
}
