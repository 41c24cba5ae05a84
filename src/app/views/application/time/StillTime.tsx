import { useMemo } from 'react';
import type { TimeView } from '../../../../protocol/timeAnswer.ts';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import { PictureFrame } from '../../../base/draw/PictureFrame.tsx';
import { fluidLayouts, panelLayouts } from '../../../base/picture/panelLayouts.ts';
import { mediumFor } from './mediumFor.ts';
import type { TimeFields } from './traits.ts';
import { useTranslation } from 'react-i18next';
import { TimeBody } from './TimeBody.tsx';
import { TimeSheet, useDrawn } from './TimeSheet.tsx';
import { sinceText, SinceTitle, SubjectTitle } from './titles.tsx';
import type { TimeSettings } from '../../../../protocol/timeSettings.ts';

/** A workload or a node, with as much of its recording as has been replayed. */
export interface TimeFacts {
  readonly key: string;
  readonly view?: TimeView;
}

const ignore = (): void => undefined;

/** Over time as a picture. It has a layout for slides, so it is scaled only if it does not fit. */
export function StillTime({ picture, facts, place }: DrawingProps<TimeFacts, TimeFields>) {
  const { box } = place;
  const { t } = useTranslation('overTime');
  const { row = '', lane = '', closeup = '', since = 0, table = false } = picture;
  const settings = useMemo(
    (): TimeSettings => ({ row, lane, closeup, since, table }),
    [row, lane, closeup, since, table],
  );
  // A slide is never shown, or photographed for a handout, half drawn.
  const shown = useDrawn(facts.key, facts.view, true);
  const recording = facts.view?.recording;
  const title = (
    <>
      <SubjectTitle subject={recording?.subject ?? facts.key} />
      {recording && <SinceTitle text={sinceText(recording, since, t)} />}
    </>
  );
  const body = shown.drawn && (
    <TimeBody
      {...shown.drawn}
      settings={settings}
      isProjected
      onChoice={ignore}
      onAnnounce={ignore}
    />
  );
  const isLow = place.dropsUnlit && mediumFor(box.width, true) === 'phone';
  // A phone's type is already the smallest, so in a low place the picture scrolls instead of shrinking.
  const layouts = isLow
    ? fluidLayouts({ ...place, box: { ...box, height: Infinity } }, 'list')
    : panelLayouts(box.width, table ? 'list' : 'content');
  // Its rows must not take clicks or keys. One that scrolls turns them off itself.
  return (
    <div
      key={box.width}
      className="slide-lab flex-column"
      data-low={isLow || undefined}
      inert={!isLow}
    >
      <PictureFrame box={box} layouts={layouts}>
        <TimeSheet {...{ shown, title, body }} data-slide />
      </PictureFrame>
    </div>
  );
}
