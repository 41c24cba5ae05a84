import { useTranslation } from 'react-i18next';
import { NoteList } from '../NoteList.tsx';
import { TimeCanvas } from './TimeCanvas.tsx';
import type { TimePictureProps } from './TimePictureProps.ts';
import { useLayout } from './useLayout.ts';

/** About the height of a whole note on a phone, px. */
const NOTE_HEIGHT = 58;

/** Draws what happened to Pods over time, with the notes that explain it. It reads no store and no cluster. */
export function TimePicture(props: TimePictureProps) {
  const { ready } = useTranslation('timePicture');
  return ready && props.size.width > 0 ? <MeasuredPicture {...props} /> : null;
}

function MeasuredPicture(props: TimePictureProps) {
  const { onNote, onChoice, onAnnounce, size, isLow = false } = props;
  const { i18n } = useTranslation('timePicture');
  const layout = useLayout(props, i18n.language);
  const isBrief = isLow && layout.height + layout.unplaced.length * NOTE_HEIGHT > size.height;
  const canvas = (
    <TimeCanvas inputs={[props]} main={0} {...{ layout, onNote, onChoice, onAnnounce }} />
  );
  return (
    <>
      {isLow ? <div inert>{canvas}</div> : canvas}
      <NoteList notes={layout.numbered} only={layout.unplaced} {...{ onNote, isBrief }} />
    </>
  );
}
