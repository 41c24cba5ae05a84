import i18next from 'i18next';
import { parseKey } from '../../../../protocol/keys.ts';
import type { ActionWithTargets } from '../../../../protocol/lastAction.ts';
import { literal, literals, parseMarkup } from '../../../../protocol/markup.ts';
import type { SendOrder } from '../../../../protocol/orders.ts';
import { loadTexts } from '../../../base/i18n/loadTexts.ts';
import { translate } from '../../../base/kit/translate.ts';
import { captionHop, usePlayback } from '../../../base/stores/playback.ts';
import { useRestingCaption } from '../../../base/stores/restingCaption.ts';
import { currentBeat, useScene } from '../../../base/stores/sceneStore.ts';
import { hopSentence } from '../../../base/stores/useSay.ts';
import { isClient } from '../../../base/story/actors.ts';
import { fullName, kindNameOf } from '../../../base/story/objectKey.ts';
import { describeObjects } from './describeObjects.ts';
import type { MomentSlide } from './Recording.ts';

type Texts = Pick<MomentSlide, 'title' | 'text'>;

/** The page's caption does not describe these pictures. */
const UNCAPTIONED = ['matrix', 'access', 'rules', 'path'] as const;

/** Returns the bold and the plain stretches of a text, with their code in backticks. */
function phrasesOf(markup: string) {
  return parseMarkup(markup)
    .map(({ isBold, spans }) => ({
      isBold,
      text: spans.map(({ text, isCode }) => (isCode ? `\`${text}\`` : text)).join(''),
    }))
    .filter(({ text }) => text !== '');
}

function withoutBold(markup: string): string {
  return phrasesOf(markup)
    .map(({ text }) => text)
    .join('');
}

/** If a caption begins with a bold sentence, that is the title. */
function splitCaption(caption: string): Texts {
  const [first] = phrasesOf(caption);
  const title = first?.isBold && /[.!?]$/.test(first.text) ? first.text : '';
  return { title, text: withoutBold(caption).slice(title.length).trim() };
}

/** Returns the caption of the scene, request or problem that is open; or ''. */
function claimedCaption(): string {
  const shown = useScene.getState();
  // A summary says the same about every application.
  if (shown.owner === 'summary') return '';
  const beat = currentBeat(shown);
  return beat ? translate(beat.caption, literals(beat.params)) : (shown.note?.text ?? '');
}

/** Returns the texts for a picture that has a subject of its own. */
function aboutPicture(picture: MomentSlide['picture']): Texts | undefined {
  const { show, view, inside, select, stop, hop } = picture;
  const isIdle =
    view === 'load' && (currentBeat(useScene.getState())?.caption ?? 'load:idle') === 'load:idle';
  const subject = isIdle ? 'load' : UNCAPTIONED.find((name) => name === (show ?? view));
  if (subject) return { title: translate(`recording:subject.${subject}`), text: '' };
  const claimed = claimedCaption();
  // The rest of the race's caption tells the user what to try.
  if (view === 'race')
    return { title: translate('recording:subject.race'), text: splitCaption(claimed).title };
  if (typeof inside === 'string') {
    const title = translate('recording:subject.inside', { name: parseKey(inside).name });
    return { title, text: withoutBold(useRestingCaption.getState() || describeObjects([inside])) };
  }
  if (show && useRestingCaption.getState()) return splitCaption(useRestingCaption.getState());
  if (view === 'application' && typeof select === 'string' && !stop) {
    const { kind, name } = parseKey(select);
    return {
      title: `${kind} \`${name}\``,
      text: withoutBold(claimed || describeObjects([select])),
    };
  }
  if (claimed) return splitCaption(claimed);
  const playback = usePlayback.getState();
  const drawn = hop ? captionHop(playback) : undefined;
  return drawn && splitCaption(hopSentence(drawn, playback.grouped));
}

/** Returns why the API server rejected an action, or else what has become of its objects. */
function resultOf({ at, targets }: ActionWithTargets): string {
  const { story, shown } = usePlayback.getState();
  const rejection = story?.hops.find(
    (h) => h.n <= shown && h.at >= at && h.code.startsWith('refused.') && isClient(h.to),
  );
  if (rejection) return hopSentence(rejection);
  return describeObjects(targets.map((t) => `${kindNameOf(t.resource)}/${fullName(t)}`));
}

function aboutAction(action: ActionWithTargets | undefined): Texts {
  const values = { subject: literal(action?.subject ?? ''), defaultValue: '' };
  const first = action && translate(`undone:what.${action.what}`, values);
  if (!first) return { title: translate('recording:newSlide'), text: '' };
  const count = action.more;
  const name = withoutBold(count > 0 ? translate('undone:listed', { first, count }) : first);
  return { title: name[0]!.toUpperCase() + name.slice(1), text: withoutBold(resultOf(action)) };
}

/**
 * Returns the texts for a new slide: about the picture's own subject, or else about the teacher's last
 * action. The page's caption would not do, because it has often moved on to a side effect.
 */
export async function proposeText(
  { picture, at }: Pick<MomentSlide, 'picture' | 'at'>,
  order: SendOrder,
): Promise<Texts> {
  const own = aboutPicture(picture);
  if (own) return own;
  // A failed download must not cost the teacher the slide.
  const [action] = await Promise.all([
    order({ ask: 'actionBefore', at }),
    loadTexts(i18next.language, ['undone', 'application']),
  ]).catch(() => []);
  return aboutAction(action);
}
