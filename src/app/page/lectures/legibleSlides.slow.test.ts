import { expect, it } from 'vitest';
import { chapterConfig } from '../../../course/lessons/lecture/chapterConfig.ts';
import { connectSession } from '../../../tooling/testing/connectSession.ts';
import { wordingIn } from '../../../tooling/testing/diagramFaults.ts';
import { LessonWorld } from '../../../tooling/testing/LessonWorld.ts';
import { sweep } from '../../../tooling/testing/sweep.ts';
import { PLACES } from '../../base/draw/Place.ts';
import type { PictureFacts } from '../../base/picture/PictureEntry.ts';
import { mirror, readCluster } from '../../base/stores/clusterStore.ts';
import { fontSizeOf } from '../../views/application/diagram/layout/text.ts';
import type { ApplicationFacts } from '../../views/application/still/ApplicationFacts.ts';
import { SMALLEST_TEXT } from '../../views/application/still/layout/Host.ts';
import { layOutDetails } from '../../views/application/still/layout/layOutDetails.ts';
import { layOutOverview } from '../../views/application/still/layout/layOutOverview.ts';
import { shownStill } from '../../views/application/still/shownStill.ts';
import type { DiagramFields } from '../../views/application/still/traits.ts';
import { pictureName } from '../pictures/pictureTable.ts';
import { readEntry } from './lectureList.ts';
import { Rehearsal } from './Rehearsal.ts';
import { factsOf, readSlide } from './slideFacts.ts';
import { pictureHeight, pictureWidth } from './slideSize.ts';

const SOURCES = import.meta.glob<string>('../../../course/scenarios/lectures/*.yaml', {
  query: '?raw',
  import: 'default',
  eager: true,
});
const PATHS = Object.keys(SOURCES);
/** The width that commands or YAML leave beside them, and the height of a request's line. */
const [BESIDE_EVIDENCE, REQUEST_H] = [724, 44];
/** The least scale at which names have 16 px and other text 11. */
const FLOOR = Math.max(16 / fontSizeOf('label'), 11 / SMALLEST_TEXT);

const world = new LessonWorld();
connectSession(world);

/** Returns the smaller scale of a slide's diagram in the two languages. */
function scaleOf({ picture, facts }: PictureFacts, other: PictureFacts | undefined, width: number) {
  const { stills, hasRequest } = shownStill({
    picture: picture as DiagramFields,
    facts: facts as ApplicationFacts,
    other: other?.facts as ApplicationFacts | undefined,
    isAlone: true,
    isBefore: false,
  });
  const box = { width, height: pictureHeight('commands') - (hasRequest ? REQUEST_H : 0) };
  const scales = (['en', 'ko'] as const).map((language) => {
    const host = {
      box,
      place: PLACES.slide,
      wording: wordingIn(language),
      isFinal: true,
      hasRequest,
    };
    const details = layOutDetails(stills, host);
    const own = details
      ? { width: details.bounds.w, height: details.bounds.h, box: details.box }
      : layOutOverview(stills, host);
    return Math.min(own.box.width / own.width, own.box.height / own.height);
  });
  return Math.min(...scales);
}

it.each(
  sweep(
    PATHS,
    PATHS.filter((path) => path.includes('chapter-services')),
  ),
)(
  'no diagram of %s has a name under 16 px or other text under 11',
  async (path) => {
    const read = readEntry(SOURCES[path]!);
    if ('problems' in read) throw new Error(JSON.stringify(read.problems));
    const { lecture } = read.value;
    const small: string[] = [];
    for (const chapter of lecture.chapters) {
      const isDiagram = chapter.steps.map(
        (step) => 'view' in step && /^(?:application|service)$/.test(pictureName(step)),
      );
      if (!isDiagram.includes(true)) continue;
      await world.order({ ask: 'start', config: chapterConfig(chapter), paused: true });
      const steps = await new Rehearsal(lecture, world, new AbortController().signal).run(chapter);
      let previous: PictureFacts | undefined;
      for (const [i, step] of chapter.steps.entries()) {
        if (!isDiagram[i]) previous = undefined;
        for (const slide of isDiagram[i] ? steps[i]! : []) {
          mirror(await world.frameAt(slide.at));
          const moment = { cluster: readCluster(), order: world.order };
          await readSlide(slide, { step, parts: chapter.parts }, moment);
          const facts = factsOf(slide)!;
          if (facts instanceof Error) throw facts;
          const scale = scaleOf(
            facts,
            previous,
            slide.evidence?.[0] ? BESIDE_EVIDENCE : pictureWidth(),
          );
          if (scale < FLOOR) small.push(`${step.id}: ${scale.toFixed(2)}`);
          previous = facts;
        }
      }
    }
    expect(small).toEqual([]);
  },
  120_000,
);
