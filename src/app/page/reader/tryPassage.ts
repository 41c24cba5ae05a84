import type { ActingStep } from '../../../course/lessons/lecture/Lecture.ts';
import type { Variables } from '../../../course/lessons/variables.ts';
import { fill } from '../../../course/lessons/variables.ts';
import { navigate } from '../../base/screen/navigate.ts';
import { uniqueBeatNames } from '../../base/stores/beatNames.ts';
import { arrangePanes, beginWith, expectSelection, showPane } from '../../base/stores/paneStore.ts';
import { isOpen } from '../../base/item/itemStore.ts';
import { outdateHop } from '../../base/stores/outdatedHop.ts';
import { selectWhenThere } from '../../base/stores/selectWhenThere.ts';
import { select } from '../../base/stores/viewStore.ts';
import { proposeLine } from '../../base/stores/terminalLines.ts';
import { selectPassage, useArticle } from '../lectures/articleStore.ts';
import { goLive, moveLecture } from '../lectures/lecturePlayer.ts';
import { replacePage } from '../lectures/replacePage.ts';
import type { Place } from '../lectures/Walk.ts';
import { arrangementFor } from '../lessons/arrangement.ts';
import { screenOfPicture, traitsOf } from '../pictures/pictureTable.ts';
import { taskOf } from './passages.ts';
import { selectedPassages } from './selectedPassages.ts';
import { triedCommand } from './triedCommand.ts';

/** Puts the step's command at the prompt. */
async function tryCommand(step: ActingStep): Promise<void> {
  const isAboutFile = ('file' in step && !!step.file) || step.do.some(({ apply }) => apply);
  const tools = ['terminal', isAboutFile ? 'editor' : undefined] as const;
  const { drawsCommands, hasTimeAxis } = traitsOf(step);
  // The terminal itself takes the place of a picture of commands. Above it, Over time would merge its rows.
  const pictures = drawsCommands || hasTimeAxis ? [] : [step];
  arrangePanes(arrangementFor(tools, pictures), 'terminal');
  await goLive({
    startsBefore: (slide) => triedCommand(step, slide).worksOnce,
    async onReady(slide) {
      const { line, worksOnce } = triedCommand(step, slide);
      // The inspector would cover the prompt.
      selectWhenThere('');
      select('');
      outdateHop();
      proposeLine(line);
      const { scene, about = '' } = await screenOfPicture(step, slide.vars);
      if (!scene || !slide.scene || worksOnce) return;
      navigate({ scene, about, beat: uniqueBeatNames(slide.scene.beats)[slide.scene.beat]! });
    },
  });
  if (isOpen('liveUse')) beginWith('terminal');
}

/** A task is done with the picture's own controls, or in the editor if its step shows a file. */
async function tryTask(step: ActingStep, vars: Variables): Promise<void> {
  const tool = 'file' in step && step.file ? 'editor' : undefined;
  arrangePanes(arrangementFor([tool], [step]), tool);
  // The inspector would cover what the step selects.
  expectSelection(fill(step.select ?? '', vars));
  await goLive();
  if (isOpen('liveUse')) showPane(tool ?? 'picture');
}

/** Goes from the article to the lesson screen, with a passage, its picture, and its task or command. */
export function tryPassage(place: Place): Promise<void> {
  return replacePage('playground', async () => {
    selectPassage(place);
    const { read, pictured } = selectedPassages(useArticle.getState()!);
    if (!pictured) return;
    const { written, run, step, slide } = pictured;
    if (!('do' in written)) return;
    // The picture's code, which otherwise moves the lecture, may not have arrived yet.
    moveLecture({ step, slide });
    await (taskOf(read) ? tryTask(written, run?.vars ?? {}) : tryCommand(written));
  });
}
