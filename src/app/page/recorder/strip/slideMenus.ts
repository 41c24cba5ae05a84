import { keyName } from '../../../base/kit/keyName.ts';
import { KEYS } from '../../../base/kit/keys.ts';
import type { MenuEntry } from '../../../base/kit/LazyMenu.tsx';
import { translate } from '../../../base/kit/translate.ts';
import { TOUCH } from '../../presenter/screens.ts';
import { addSlide, retakeSlide } from '../addSlide.ts';
import { presentRecording, revisitSlide } from '../openRecording.ts';
import { hasMoment } from '../Recording.ts';
import { currentRecording } from '../recordingStore.ts';
import {
  duplicate,
  indexOfSlide,
  insertPoints,
  insertQuestion,
  insertTitle,
  moveTo,
  remove,
  setChapterStart,
} from './slideActions.ts';
import { openOverlay } from './stripStore.ts';

/** Returns the index to which each of the moves takes the slide at `index`. */
export function moveTargets(index: number) {
  const last = currentRecording().slides.length - 1;
  return {
    moveLeft: Math.max(0, index - 1),
    moveRight: Math.min(last, index + 1),
    moveFirst: 0,
    moveLast: last,
  };
}

function withKey(name: keyof typeof KEYS.slides, act: () => void): MenuEntry {
  const hint = matchMedia(TOUCH).matches ? {} : { hint: keyName(KEYS.slides[name][0]) };
  return { id: `slide/${name}`, label: translate(`keys:slides.${name}`), ...hint, act };
}

function asGroup([first, ...rest]: readonly MenuEntry[], heading?: string): readonly MenuEntry[] {
  return [{ ...first!, apart: true, heading }, ...rest];
}

/** Returns the kinds of slides that can be inserted at an index, or at the end. */
export function insertEntries(index?: number): readonly MenuEntry[] {
  const actions = {
    moment: () => void addSlide(index),
    title: () => insertTitle(index),
    recap: () => insertPoints(index),
    figure: () => openOverlay({ is: 'imagePicker', index }),
    question: () => void insertQuestion(index),
    experiment: () => openOverlay({ is: 'picker', index }),
  };
  return (Object.keys(actions) as (keyof typeof actions)[]).map((kind) => ({
    id: `insert/${kind}`,
    label: translate(`strip:insert.${kind}`),
    act: actions[kind],
  }));
}

/** Returns the two ways to retake a slide. */
export function retakeEntries(id: string): readonly MenuEntry[] {
  return [
    { id: 'slide/retake', label: translate('strip:retake.now'), act: () => void retakeSlide(id) },
    {
      id: 'slide/revisit',
      label: translate('strip:retake.revisit'),
      act: () => void revisitSlide(id),
    },
  ];
}

/** Returns the menu of a slide. */
export function slideEntries(selected: string | undefined): readonly MenuEntry[] {
  const index = indexOfSlide(selected);
  const slide = currentRecording().slides[index];
  if (!slide) return [];
  const { id } = slide;
  const targets = moveTargets(index);
  const moves = (Object.keys(targets) as (keyof typeof targets)[]).map((name) => ({
    ...withKey(name, () => moveTo(id, targets[name])),
    disabled: targets[name] === index,
  }));
  const starts = slide.chapter === undefined;
  const chapter = {
    id: 'slide/chapter',
    label: translate(starts ? 'strip:startChapter' : 'strip:joinChapter'),
    act() {
      setChapterStart(id, starts);
      if (starts) openOverlay({ is: 'dialog', field: 'chapter' });
    },
  };
  return [
    {
      id: 'slide/present',
      label: translate('strip:edit.present'),
      act: () => void presentRecording(index),
    },
    ...(hasMoment(slide) ? retakeEntries(id) : []),
    ...(index > 0 ? [chapter] : []),
    ...asGroup(insertEntries(index + 1), translate('strip:insertAfter')),
    ...asGroup(moves),
    ...asGroup([
      withKey('duplicate', () => duplicate(id)),
      { ...withKey('delete', () => remove(id)), danger: true },
    ]),
  ];
}
