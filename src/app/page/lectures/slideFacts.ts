import type {
  Chapter,
  LectureStep,
  PicturedStep,
} from '../../../course/lessons/lecture/Lecture.ts';
import type { SendOrder } from '../../../protocol/orders.ts';
import { filledPicture } from '../../base/picture/filledPicture.ts';
import type { PictureFacts } from '../../base/picture/PictureEntry.ts';
import type { ViewFacts } from '../../base/picture/ViewProps.ts';
import type { ClusterView } from '../../base/stores/ClusterView.ts';
import { readMoment } from '../pictures/readRunPicture.ts';
import { commandsOf } from './commandsOf.ts';
import type { Slide } from './Slide.ts';
import { traitsOf } from '../pictures/pictureTable.ts';

/** What has been read for each slide. A slide is read once, when the page's cluster first is at its moment. */
const read = new WeakMap<Slide, PictureFacts | Error>();

/** Returns the facts of a slide's picture, or why they could not be read. */
export function factsOf(slide: Slide): PictureFacts | Error | undefined {
  return slide.scene?.facts ?? read.get(slide);
}

/** Returns whether a picture goes on asking the page's cluster while it is shown. */
export function readsPageCluster(step: LectureStep): boolean {
  return 'view' in step && !!traitsOf(step).hasTimeAxis;
}

/** Returns an `order` that takes the rows from the page, which must not ask for all of a large cluster. */
export function orderBeside(cluster: ClusterView, order: SendOrder): SendOrder {
  const rows = {
    nodes: Object.values(cluster.nodes),
    components: Object.values(cluster.components),
    pods: [...cluster.pods.values()],
    objects: Object.values(cluster.objects),
    events: [...cluster.events.rows.values()],
    gone: {},
  };
  return async (sent) => (sent.ask === 'rows' ? (rows as never) : order(sent));
}

/** Returns what a slide's picture knows about the action that has led to it. */
export function actionOfSlide(step: PicturedStep, slide: Slide): ViewFacts {
  const commands = commandsOf(step, slide);
  return {
    requests: [],
    ...slide,
    command: step.kind !== 'do' && commands.length === 1 ? commands[0] : undefined,
    isAsked: step.kind === 'question' && slide.answer === undefined,
    isAboutFile: step.kind === 'file',
  };
}

/** Reads the picture of a slide from a cluster that is at its moment. */
export async function readSlide(
  slide: Slide,
  { step: written, parts }: { readonly step: LectureStep; readonly parts: Chapter['parts'] },
  { cluster, order }: { readonly cluster: ClusterView; readonly order: SendOrder },
): Promise<void> {
  const { step = written, vars, isBefore = false } = slide;
  const known = read.get(slide);
  if (!('view' in step) || slide.error !== undefined || (known && !(known instanceof Error)))
    return;
  const commands = commandsOf(step, slide);
  // If the wrong answers of a question were pale, the map would give the right one away.
  const answers = step.kind === 'question' ? step.options.map(({ value }) => value) : [];
  const facts = readMoment({
    picture: {
      ...filledPicture(step, vars),
      parts: [...(step.parts ?? parts), ...(answers as Chapter['parts'])],
    },
    order: orderBeside(cluster, order),
    action: actionOfSlide(step, slide),
    output: isBefore ? commands.map((line) => `$ ${line}`).join('\n') : (slide.output ?? ''),
    isOnPage: true,
  });
  read.set(slide, await facts.catch((error: Error) => error));
}
