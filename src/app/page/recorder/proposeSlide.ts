import i18next from 'i18next';
import { loadTexts } from '../../base/kit/loadTexts.ts';
import { inLanguage } from '../../base/kit/translate.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';
import { useCurrentProblem, useProblems } from '../../base/stores/problemStore.ts';
import { problemKey } from '../../base/stores/problemKey.ts';
import { useRequest } from '../../views/application/request/requestStore.ts';
import { calloutName } from '../../views/application/still/hiddenCallouts.ts';
import { slideText } from './lectureSource.ts';
import type { ViewChoice } from './proposal/choosePicture.ts';
import { choosePicture } from './proposal/choosePicture.ts';
import type { Subject } from './proposal/findSubject.ts';
import { findSubject } from './proposal/findSubject.ts';
import type { ActionSources } from '../lastAction/readAction.ts';
import { readAction } from '../lastAction/readAction.ts';
import { ownCaptions, readCaptions } from './proposal/readCaptions.ts';
import { readDetails } from '../lastAction/readDetails.ts';
import { nameView, proposeText } from './proposeText.ts';
import type { MomentSlide, Take } from './Recording.ts';
import { withSubject } from './withSubject.ts';
import { traitsOf } from '../pictures/pictureTable.ts';

type Moment = Pick<MomentSlide, 'picture' | 'at' | 'evidence'>;
type Texts = Omit<Take['proposed'], 'command'>;

interface Sources extends ActionSources {
  /** Without it, the slide keeps the page's picture. */
  readonly choice: ViewChoice | undefined;
}

const TEXTS = ['proposal', 'undone', 'application', 'request', 'rollout', 'recording'];

/** Words a slide in the page's language, and in the other one if all of its text can be translated. */
async function inBothLanguages(word: () => Texts): Promise<Texts> {
  const { language } = i18next;
  const other = language === 'ko' ? 'en' : 'ko';
  const [, loaded] = await Promise.all([
    loadTexts(language, TEXTS),
    loadTexts(other, TEXTS).then(
      () => true,
      () => false,
    ),
  ]);
  const own = word();
  const translated = loaded ? inLanguage(other, word) : own;
  // A caption that was taken from the page exists only in the page's language.
  const isWhole = own.text === '' ? own.title !== translated.title : own.text !== translated.text;
  if (!isWhole) return own;
  return { ...own, translations: { [language]: slideText(own), [other]: slideText(translated) } };
}

/** Returns the picture and the texts of a new slide. `earlier` are the slides before it, in the order of time. */
export async function proposeSlide(
  { picture: shown, at }: Moment,
  earlier: Promise<readonly Moment[]>,
  { choice, ...sources }: Sources,
) {
  const { order } = sources;
  const pageCaptions = readCaptions(shown);
  const problems = useProblems.getState();
  const { key, isUnasked } = useCurrentProblem.getState();
  const open = problems.find((one) => problemKey(one) === key);
  const followed = useRequest.getState().journey;
  const slides = await earlier;
  const previous = slides.at(-1);
  const [action, all] = await Promise.all([
    readAction({ at, since: previous?.at ?? 0, earlier: slides.at(-2)?.at ?? 0 }, sources),
    readDetails(order, problems),
  ]);
  const clues = { previous, action, asked: isUnasked ? undefined : open };
  const without = ({ unrelated, older = [] }: Subject) => ({
    ...all,
    problems: problems.filter((one) => !unrelated.includes(one) && !older.includes(one)),
  });
  // An older problem must not decide the picture either.
  const ofAction = without(findSubject({ ...clues, picture: {} }, all));
  // The map with users draws no hops, and shows an action's effect better than any other picture.
  const { hop: _, ...still } = shown;
  const hasUsers = readCluster().load && traitsOf(shown).drawsHops;
  const chosen = await choosePicture(
    hasUsers ? still : shown,
    { action, details: ofAction, choice: hasUsers ? undefined : choice },
    order,
  );
  const { isReplaced, journey } = chosen;
  const drawn = chosen.picture['stop'] ? (journey ?? followed) : undefined;
  const subject = findSubject({ ...clues, picture: chosen.picture, journey: drawn }, all);
  const details = without(subject);
  const problem = details.problems.find((one) => one === open);
  const others = slides.map((slide) => slide.at);
  const unrelated = subject.unrelated.flatMap((one) => [one.object, one.at]);
  const { named, isLook } = subject;
  const pointed = await withSubject(
    chosen.picture,
    { at, others, named, isLook, unrelated },
    order,
  );
  const isRuled = traitsOf(pointed).parameters.includes('hide') && action?.leftovers.length;
  const picture: Moment['picture'] = isRuled ? { ...pointed, hide: action.leftovers } : pointed;
  const isOwn =
    isReplaced || shown['stop'] !== picture['stop'] || shown['select'] !== picture['select'];
  const texts = await inBothLanguages(() => {
    const said = isOwn ? ownCaptions(journey) : pageCaptions();
    const captions = said.isProblem && open && !problem ? { ...said, opened: '' } : said;
    return proposeText({ ...chosen, previous, captions, action, details, problem });
    // A failed download must not cost the teacher the slide.
  }).catch((): Texts => ({ title: nameView(picture), text: '' }));
  return { picture, isReplaced, unrelated: subject.unrelated.map(calloutName), ...texts };
}
