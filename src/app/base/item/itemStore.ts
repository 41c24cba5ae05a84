import { create } from 'zustand';
import type { Activity, Loan } from './Activity.ts';
import { inTurn } from './Activity.ts';
import type { Effect, ItemEvent, MoveEvent } from './events.ts';
import type { Move, OpenItem } from './OpenItem.ts';
import { isLecture, NOTHING_OPEN } from './OpenItem.ts';
import { transition } from './transition.ts';

/** The open item. Only `send` changes it. */
export const useOpenItem = create<OpenItem>(() => NOTHING_OPEN);

/** Returns the open item outside of React. */
export const readOpenItem = (): OpenItem => useOpenItem.getState();

/** What the page asks about the open item. */
const OPEN = {
  lesson: ({ item }) => item === 'lesson',
  exam: ({ item, lesson }) => item === 'lesson' && lesson === 'exam',
  lecture: ({ item }) => isLecture(item),
  liveUse: ({ isLive }) => isLive,
  lectureOnScreen: ({ item, isLive }) => isLecture(item) && !isLive,
  articleOnScreen: ({ item, isLive }) => item === 'article' && !isLive,
  slidesOfArticle: ({ item, isRead }) => item === 'slides' && isRead,
} satisfies Record<string, (open: OpenItem) => boolean>;

/** Returns whether something is open now. */
export const isOpen = (what: keyof typeof OPEN): boolean => OPEN[what](readOpenItem());

/** Returns whether something is open, and renders again when that changes. */
export const useIsOpen = (what: keyof typeof OPEN): boolean => useOpenItem(OPEN[what]);

/** Carries out an effect. One that ends a step of its move returns the event for that. */
type Perform = (effect: Effect, move?: Move) => Promise<MoveEvent | void> | MoveEvent | void;

let perform: Perform = () => undefined;
let reportFailure: ((error: unknown) => void) | undefined;

/** Sets how effects are carried out, and who hears of an activity's failure. The frame calls it before the first render. */
export function performEffectsWith(given: Perform, report: typeof reportFailure): void {
  [perform, reportFailure] = [given, report];
}

/** Gives a loan back, unless another activity has taken it over or waits with it. */
async function end(left: Activity | undefined, loan: Loan): Promise<void> {
  await left?.finish();
  const { activity, waiting } = readOpenItem();
  if (loan !== activity?.loan && loan !== waiting?.loan) await loan.giveBack();
}

/** Carries out what a transition has decided about activities. After a reload, a loan may have none. */
function changeActivity(was: OpenItem, { activity }: OpenItem, event: ItemEvent) {
  const [left, next] = was.activity === activity ? [] : [was.activity, activity];
  const loan = event.type === 'end' ? event.loan : left?.loan;
  left?.abort();
  return [
    loan && inTurn(() => end(left, loan)),
    next?.inTurn(async () => {
      await next.start();
      await send({ type: 'begun', activity: next });
    }),
  ].flatMap((turn) => turn?.catch(reportFailure) ?? []);
}

/** Changes the open item at once. Resolves when the effects have run, with all that follows from them. */
export async function send(event: ItemEvent): Promise<void> {
  const was = readOpenItem();
  const [open, ...effects] = transition(was, event);
  const turns = changeActivity(was, open, event);
  useOpenItem.setState(open, true);
  for (const turn of turns) await turn;
  for (const effect of effects) {
    const result = await perform(effect, 'move' in event ? event.move : undefined);
    if (result) return send(result);
  }
}

/** Resolves as soon as the open item meets a condition. */
export function whenOpenItem(isMet: (open: OpenItem) => boolean): Promise<void> {
  return new Promise((resolve) => {
    const check = (): void => {
      if (!isMet(readOpenItem())) return;
      stop();
      resolve();
    };
    const stop = useOpenItem.subscribe(check);
    check();
  });
}
