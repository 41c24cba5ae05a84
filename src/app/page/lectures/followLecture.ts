import { isOpen } from '../../base/item/itemStore.ts';
import { useLectures } from './lectureList.ts';
import { ownName } from './NamedLecture.ts';
import { openLecture, useOpenLecture } from './lecturePlayer.ts';

/** Opens the lecture on screen again if it now has another ID, so that its URL goes on leading to it. */
export function followLecture(from: string, to: string): void {
  const open = useOpenLecture.getState();
  const entry = useLectures.getState().find(({ name }) => name === ownName(to));
  // Opening it would end a live demo.
  if (!entry || open?.entry.name !== ownName(from) || !isOpen('lectureOnScreen')) return;
  openLecture(entry, open.shown && { step: open.shown.step, slide: open.shown.slide });
}
