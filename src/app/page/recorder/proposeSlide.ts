import i18next from 'i18next';
import { loadTexts } from '../../base/kit/loadTexts.ts';
import { inLanguage } from '../../base/kit/translate.ts';
import { useProblems } from '../../base/stores/problemStore.ts';
import { slideText } from './lectureSource.ts';
import type { ViewChoice } from './proposal/choosePicture.ts';
import { choosePicture } from './proposal/choosePicture.ts';
import type { ActionSources } from './proposal/readAction.ts';
import { readAction } from './proposal/readAction.ts';
import { ownCaptions, readCaptions } from './proposal/readCaptions.ts';
import { readDetails } from './proposal/readDetails.ts';
import { relatedKeys } from './proposal/relatedKeys.ts';
import { nameView, proposeText } from './proposeText.ts';
import type { MomentSlide, Take } from './Recording.ts';
import { withSubject } from './withSubject.ts';
import { traitsOf } from '../pictures/pictureTable.ts';
import { unrelatedProblems } from './proposal/unrelatedProblems.ts';

type Moment = Pick<MomentSlide, 'picture' | 'at'>;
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
  const slides = await earlier;
  const previous = slides.at(-1);
  const [action, details] = await Promise.all([
    readAction({ at, since: previous?.at ?? 0, earlier: slides.at(-2)?.at ?? 0 }, sources),
    readDetails(order, problems),
  ]);
  const chosen = await choosePicture(shown, { action, details, choice }, order);
  const { isReplaced, journey } = chosen;
  const named = action?.isNew ? [...action.keys, ...relatedKeys(action, details)] : [];
  const others = slides.map((slide) => slide.at);
  const pointed = await withSubject(chosen.picture, { at, others, named }, order);
  const isRuled = traitsOf(pointed).parameters.includes('hide') && action?.leftovers.length;
  const picture: Moment['picture'] = isRuled ? { ...pointed, hide: action.leftovers } : pointed;
  const isOwn =
    isReplaced || shown['stop'] !== picture['stop'] || shown['select'] !== picture['select'];
  const texts = await inBothLanguages(() => {
    const captions = isOwn ? ownCaptions(journey) : pageCaptions();
    return proposeText({ ...chosen, previous, captions, action, details });
    // A failed download must not cost the teacher the slide.
  }).catch((): Texts => ({ title: nameView(picture), text: '' }));
  return { picture, isReplaced, unrelated: unrelatedProblems(named, picture, details), ...texts };
}
