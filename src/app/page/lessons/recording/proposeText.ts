import i18next from 'i18next';
import type { Pod } from '../../../../engine/api/core/pod/fields.ts';
import type { Journey } from '../../../../protocol/journey.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import { literals, parseMarkup } from '../../../../protocol/markup.ts';
import type { SendOrder } from '../../../../protocol/orders.ts';
import { loadTexts } from '../../../base/i18n/loadTexts.ts';
import { translate } from '../../../base/kit/translate.ts';
import { readCluster } from '../../../base/stores/clusterStore.ts';
import { captionHop, usePlayback } from '../../../base/stores/playback.ts';
import { useRestingCaption } from '../../../base/stores/restingCaption.ts';
import { useScene } from '../../../base/stores/sceneStore.ts';
import { hopSentence } from '../../../base/stores/useSay.ts';
import { useRequest } from '../../../views/application/request/requestStore.ts';
import { describeDecisive, describeResult } from './proposal/describeAction.ts';
import type { Details } from './proposal/describeObjects.ts';
import { describeObjects } from './proposal/describeObjects.ts';
import { describeAutoscaling } from './proposal/describeRelations.ts';
import { nameAction, nameObjects } from './proposal/nameAction.ts';
import type { Action, ActionSources } from './proposal/readAction.ts';
import { readAction } from './proposal/readAction.ts';
import type { MomentSlide } from './Recording.ts';

type Moment = Pick<MomentSlide, 'picture' | 'at'>;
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

/** Returns the index of the stop at which a request was blocked, or else at which it was routed. */
function decisiveStop({ stops }: Journey): number | undefined {
  return [
    stops.findIndex(({ last }) => last),
    stops.findIndex(({ code }) => /^(ingress|route|service)\./.test(code)),
  ].find((index) => index >= 0);
}

/** Returns what the page says right now. */
function readCaptions({ stop, hop }: Moment['picture']) {
  const { owner, scene, beat: current, note } = useScene.getState();
  const { journey } = useRequest.getState();
  const finished = owner === 'request' && journey?.stops.length === stop ? journey : undefined;
  const beat = scene?.beats[(finished && decisiveStop(finished)) ?? current];
  const caption = beat ? translate(beat.caption, literals(beat.params)) : (note?.text ?? '');
  const isLoading = owner === 'time' && beat?.result === 'progress';
  // A summary says the same about every application.
  const claimed = owner === 'summary' || isLoading || beat?.caption === 'load:idle' ? '' : caption;
  // These appear by themselves, and stay while the teacher does other things.
  const isBackground = owner === 'load' || owner === 'rollout';
  const playback = usePlayback.getState();
  // Only a hop at which the teacher has paused is the subject. Any other is merely the latest.
  const isChosen = hop && hop !== 'failure' && !playback.playing;
  const drawn = isChosen ? captionHop(playback) : undefined;
  return {
    opened: isBackground ? '' : claimed,
    background: isBackground ? claimed : '',
    isProblem: owner === 'problem',
    resting: useRestingCaption.getState(),
    hop: drawn ? hopSentence(drawn, playback.grouped) : '',
    url: finished && finished.host + finished.path,
  };
}

async function readDetails(order: SendOrder): Promise<Details> {
  const [{ facts }, { objects }, { standing }] = await Promise.all([
    order({ ask: 'application', open: [], known: 0 }),
    order({ ask: 'inventory', kinds: readCluster().large ? [] : ['Pod'] }),
    order({ ask: 'rulesInForce' }),
  ]);
  const keyOf = ({ metadata }: Pod): string => `Pod/${metadata?.namespace}/${metadata?.name}`;
  const pods = new Map((objects as readonly Pod[]).map((pod) => [keyOf(pod), pod]));
  return { application: facts ?? { namespaces: [], calls: [] }, standing, pods };
}

interface Situation {
  readonly picture: Moment['picture'];
  readonly previous: Moment | undefined;
  readonly captions: ReturnType<typeof readCaptions>;
  readonly action: Action | undefined;
  readonly details: Details;
}

/** Returns the texts for a picture that has a subject of its own. */
function aboutPicture({ picture, captions, action, details }: Situation): Texts | undefined {
  const { show, view } = picture;
  const { opened, background, resting, url } = captions;
  const subject = UNCAPTIONED.find((name) => name === (show ?? view));
  if (subject) return { title: translate(`proposal:subject.${subject}`), text: '' };
  // The rest of these captions tells the user what to try.
  const [lead = ''] = withoutBold(background).split(/(?<=\.) /);
  if (view === 'race')
    return { title: translate('proposal:subject.race'), text: splitCaption(opened).title };
  if (view === 'load') {
    const title =
      (action?.isNew && lead && nameAction(action)) || translate('proposal:subject.load');
    return { title, text: describeAutoscaling(details.application) ?? lead };
  }
  if (show && resting) return splitCaption(resting);
  return url
    ? { title: translate('proposal:action.request', literals({ url })), text: opened }
    : undefined;
}

/** Returns the texts about an object that the teacher has opened, or has selected for this slide. */
function aboutSelection({
  picture,
  previous,
  captions,
  action,
  details,
}: Situation): Texts | undefined {
  const { view, inside, select, stop } = picture;
  const actionOn = (key: string) =>
    action?.isNew && action.keys.includes(key) && !action.rejection && nameAction(action);
  if (typeof inside === 'string') {
    const title =
      actionOn(inside) || translate('proposal:subject.inside', { name: parseKey(inside).name });
    return { title, text: captions.resting || describeObjects([inside], details) };
  }
  if (view !== 'application' || typeof select !== 'string' || stop) return undefined;
  const isUnsettled = action?.effects?.isPending || (action?.isNew && describeDecisive(action));
  if (isUnsettled && action?.keys.includes(select)) return undefined;
  if (action && select === previous?.picture['select']) return undefined;
  return {
    title: actionOn(select) || nameObjects([select]),
    text: captions.opened || describeObjects([select], details),
  };
}

/** Returns a title that the audience can see even if the teacher never edits it. */
function nameView({ view }: Moment['picture']): string {
  return translate(
    view === 'application' ? 'recording:view.application' : 'recording:view.cluster',
  );
}

function aboutAction({ picture, captions, action, details }: Situation): Texts {
  const { opened, background, hop, isProblem } = captions;
  const decisive = action ? describeDecisive(action) : '';
  // A problem's caption stays while the teacher goes on, and does not say what a command did.
  if (opened && !(isProblem && action?.isNew && decisive)) return splitCaption(opened);
  const title = (action && nameAction(action)) || nameView(picture);
  if (decisive) return { title, text: decisive };
  const drawn = picture['kind'] === 'scene' ? background : hop;
  if (action?.effects?.isPending) return { title, text: drawn || translate('proposal:pending') };
  return { title, text: drawn || (action && describeResult(action, details)) || background };
}

/**
 * Returns the texts for a new slide: about what the teacher has opened, or else about the last action
 * and its result. The page's caption would not do, because it has often moved on to a side effect.
 */
export async function proposeText(
  { picture, at }: Moment,
  previousSlide: Promise<Moment | undefined>,
  sources: ActionSources,
): Promise<Texts> {
  const captions = readCaptions(picture);
  try {
    const previous = await previousSlide;
    const [action, details] = await Promise.all([
      readAction({ since: previous?.at ?? 0, at }, sources),
      readDetails(sources.order),
      loadTexts(i18next.language, ['proposal', 'undone', 'application']),
    ]);
    const situation = { picture, previous, captions, action, details };
    const { title, text } =
      aboutPicture(situation) ?? aboutSelection(situation) ?? aboutAction(situation);
    return { title: withoutBold(title), text: withoutBold(text) };
  } catch {
    // A failed download must not cost the teacher the slide.
    return { title: nameView(picture), text: '' };
  }
}
