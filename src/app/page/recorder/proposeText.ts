import { parseKey } from '../../../protocol/keys.ts';
import { parseMarkup } from '../../../protocol/markup.ts';
import type { Finding } from '../../../protocol/problems.ts';
import { translate } from '../../base/kit/translate.ts';
import { describeAccess, nameAccess } from './proposal/accessQuestion.ts';
import type { Choice } from './proposal/choosePicture.ts';
import { describeDecisive, describeResult } from './proposal/describeAction.ts';
import { describeObjects, describeProblem } from './proposal/describeObjects.ts';
import { describeAvoided } from './proposal/describePlacement.ts';
import { describeRollout } from './proposal/describeRollout.ts';
import { nameObjects } from '../lastAction/nameAction.ts';
import { nameProblem } from '../lastAction/nameProblem.ts';
import { nameObject, nameResult } from '../lastAction/nameResult.ts';
import { nameResponse, nameRollout } from '../lastAction/nameState.ts';
import type { Action } from '../lastAction/readAction.ts';
import type { Captions } from './proposal/readCaptions.ts';
import type { Details } from '../lastAction/readDetails.ts';
import { workloadIn } from '../lastAction/readDetails.ts';
import type { MomentSlide } from './Recording.ts';
import { oneSpelling } from '../../base/picture/oneSpelling.ts';
import { traitsOf } from '../pictures/pictureTable.ts';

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

/** All that the texts of a slide depend on. */
export interface Situation extends Pick<Choice, 'access' | 'rollout'> {
  readonly picture: Moment['picture'];
  readonly previous: Moment | undefined;
  readonly captions: Captions;
  readonly action: Action | undefined;
  readonly details: Details;
  /** The problem that the page has open, unless the slide leaves it out. */
  readonly problem: Finding | undefined;
}

/** Returns the texts for a picture of an action's permissions or of its rollout. */
function aboutChosen({ action, access, rollout, details }: Situation): Texts | undefined {
  if (access) return { title: nameAccess(access), text: describeAccess(access) };
  if (!action || !rollout) return undefined;
  return { title: nameRollout(rollout, details), text: describeRollout(rollout, details) };
}

/** Returns the texts for a picture that has a subject of its own. */
function aboutPicture({ picture, captions, action, details }: Situation): Texts | undefined {
  const { show, view } = picture;
  const { opened, resting, journey } = captions;
  const [policy = ''] = action?.isNew && !action.rejection ? action.keys : [];
  if (action && show === 'matrix' && policy.startsWith('NetworkPolicy/'))
    return { title: nameResult(action, details), text: describeResult(action, details) };
  const subject = UNCAPTIONED.find((name) => name === (show ?? view));
  if (subject) return { title: translate(`proposal:subject.${subject}`), text: '' };
  if (view === 'race')
    return { title: translate('proposal:subject.race'), text: splitCaption(opened).title };
  if (show && resting) return splitCaption(resting);
  if (!journey) return undefined;
  const isBlocked = journey.stops.some(({ last }) => last);
  if (isBlocked && splitCaption(opened).title) return splitCaption(opened);
  return { title: nameResponse(journey), text: opened };
}

/** Returns the texts about an object that the teacher has opened, or has selected for this slide. */
function aboutSelection({
  picture,
  previous,
  captions,
  action,
  details,
}: Situation): Texts | undefined {
  const { view, subject: inside, select, stop } = oneSpelling(picture);
  const actionOn = (key: string) =>
    action?.isNew && action.keys.includes(key) && !action.rejection && nameResult(action, details);
  if (traitsOf(picture).opensPod && typeof inside === 'string') {
    const workload = workloadIn(details.application, inside)?.key ?? inside;
    const title =
      actionOn(inside) ||
      actionOn(workload) ||
      translate('proposal:subject.inside', { name: parseKey(inside).name });
    return { title, text: captions.resting || describeObjects([inside], details) };
  }
  if (view !== 'application' || typeof select !== 'string' || stop) return undefined;
  const isUnsettled = action?.effects?.isPending || (action?.isNew && describeDecisive(action));
  if (isUnsettled && action?.keys.includes(select)) return undefined;
  if (action && select === previous?.picture['select']) return undefined;
  return {
    title: actionOn(select) || nameObject(select, details) || nameObjects([select]),
    text: (!captions.isProblem && captions.opened) || describeObjects([select], details),
  };
}

/** Returns a title that the audience can see even if the teacher never edits it. */
export function nameView({ view }: Moment['picture']): string {
  return translate(
    view === 'application' ? 'recording:view.application' : 'recording:view.cluster',
  );
}

function aboutAction({ picture, captions, action, details, problem }: Situation): Texts {
  const { opened, background, hop, isProblem } = captions;
  const decisive = action ? describeDecisive(action) : '';
  // A problem's caption stays while the teacher goes on, and does not say what a command did.
  if (problem && !action?.isNew)
    return { title: nameProblem(problem), text: describeProblem(problem) };
  if (opened && !(isProblem && action?.isNew)) return splitCaption(opened);
  const title = (action && nameResult(action, details)) || nameView(picture);
  if (action && decisive)
    return { title, text: `${decisive} ${describeAvoided(action, details)}`.trim() };
  const drawn = picture['kind'] === 'scene' ? background : hop;
  if (action?.effects?.isPending) return { title, text: drawn || translate('proposal:pending') };
  return { title, text: drawn || (action && describeResult(action, details)) || background };
}

/**
 * Returns the texts for a new slide: about what the teacher has opened, or else about the last action
 * and its result. The page's caption would not do, because it has often moved on to a side effect.
 */
export function proposeText(situation: Situation): Texts {
  const { title, text } =
    aboutChosen(situation) ??
    aboutPicture(situation) ??
    aboutSelection(situation) ??
    aboutAction(situation);
  return { title: withoutBold(title), text: withoutBold(text) };
}
