import type { KeyboardEvent, MouseEvent } from 'react';
import { flushSync } from 'react-dom';
import { requestBrowser } from '../../../base/stores/browserRequested.ts';
import { keyIn } from '../../../base/kit/keys.ts';
import { can } from '../../../base/stores/permissions.ts';
import { typeInTerminal } from '../../../base/stores/terminalLines.ts';
import { select } from '../../../base/stores/viewStore.ts';
import { setUnfolded, showSubview } from '../../../base/stores/applicationStore.ts';
import { nextProblem } from '../problems/currentProblem.ts';
import { closeFocus, openFocus } from '../focus/openFocus.ts';
import { RELEASE_LABEL } from '../overview/folded.ts';
import type { Card } from '../overview/Graph.ts';
import { findInDiagram, seek, setFinding } from './diagramStore.ts';
import type { Action, Thing } from './layout/Drawing.ts';
import { namespaceInKey, namespaceKey } from './layout/keys.ts';
import type { Placed } from './layout/places.ts';
import { isTroubled } from './layout/tiles.ts';
import { CARDS, type Spot, thingAt, walk, type Walked } from './moves.ts';
import { selectWhenThere } from '../../../base/stores/selectWhenThere.ts';
import { partAt } from './partAttributes.ts';
import { revealLine } from './revealLine.ts';
import type { ObjectPart } from '../../../base/stores/matchStore.ts';
import type { AppWorkload } from '../../../../protocol/application.ts';
import { shownDraft, useDraft } from '../../../base/stores/draftStore.ts';

/** Shows an object, in a focus if the application is large, and gives it the keyboard's focus. */
export function goTo(key: string): void {
  setUnfolded(namespaceInKey(key), true);
  seek(key);
  if (!key.startsWith('Namespace/')) openFocus(key);
}

function fold(name: string): void {
  closeFocus();
  setUnfolded(name, false);
  seek(namespaceKey(name));
}

const ACTIONS: Readonly<Record<Action['do'], (target: string) => void>> = {
  pod: (key) => (can('seeInside') ? showSubview('pod', key) : selectWhenThere(key)),
  fold,
  go: goTo,
};

function focusFind(): void {
  flushSync(() => setFinding(true));
  document.querySelector<HTMLElement>('[data-id="diagram/find"]')?.focus();
}

/** Opens a card of the overview. Find reaches what a folded one holds. Without a card, the key is that of a region. */
function pressCard(key: string, card: Card | undefined): void {
  if (card?.key !== key) return fold(namespaceInKey(key));
  if (card.form === 'namespace') return goTo(key);
  if (card.form === 'release') return findInDiagram(RELEASE_LABEL + card.name);
  if (card.form === 'rest') return focusFind();
  revealLine(key);
  openFocus(key);
}

/** Does what a click or Enter does: the thing's own action, or else it is selected. The editor goes to its line. */
function press({ action, uid, key, within, condition, level }: Thing, part?: ObjectPart): void {
  const written = part ?? (condition && within) ?? key;
  if (written && level !== 1) revealLine(written);
  if (action) ACTIONS[action.do](action.target);
  else if (uid) select(uid);
}

/** Returns the thing that an event's target lies in. */
export function spotOf(target: EventTarget): Spot | undefined {
  const element = (target as Element).closest<HTMLElement>('[data-thing]');
  const frame = element?.closest<HTMLElement>('[data-frame]')?.dataset['frame'];
  return element && frame ? { frame, id: element.dataset['thing']! } : undefined;
}

export function elementAt(root: Element, { frame, id }: Spot): HTMLElement | null {
  return root.querySelector(`[data-frame="${CSS.escape(frame)}"] [data-thing="${CSS.escape(id)}"]`);
}

/** Shows the logs of a Pod, or of a workload's Pod: a troubled one if there is one. */
function showLogs(workloads: readonly AppWorkload[], key: string | undefined): void {
  const pods = workloads.flatMap((w) => w.pods.filter((pod) => w.key === key || pod.key === key));
  const pod = pods.find(isTroubled) ?? pods[0];
  if (pod && !can('change')) selectWhenThere(pod.key);
  else if (pod) typeInTerminal(`kubectl logs -n ${namespaceInKey(pod.key)} ${pod.name}`);
}

/** Presses the send button of a thing, or of the Service that leads to it. */
function send(root: Element, frames: readonly Placed[], thing: Thing): void {
  const key = thing.within ?? thing.id;
  const id = thing.sends
    ? thing.id
    : frames.flatMap((f) => f.sheet.links).find(([, to]) => to === key)?.[0];
  const button = root.querySelector<HTMLElement>(
    `[data-thing="${CSS.escape(id ?? '')}"] .dg-send button`,
  );
  button?.click();
}

/** Handles a click on a card, a thing or one of its values. */
export function click(e: MouseEvent, { frames, graph }: Walked): void {
  const target = e.target as Element;
  if (target.closest('button, fieldset')) return;
  const spot = spotOf(target);
  const [thing, part] = [thingAt(frames, spot), partAt(target)];
  if (spot?.frame === CARDS) pressCard(spot.id, graph.homeOf(spot.id)?.card);
  else if (thing) press(thing, part);
  else if (part) revealLine(part);
}

/** Handles a key that was pressed on a card or a thing. */
export function pressKey(e: KeyboardEvent<HTMLElement>, walked: Walked): void {
  const { frames, graph } = walked;
  const meant = keyIn('application', e);
  const target = e.target as HTMLElement;
  const spot = target.matches('[data-thing]') ? spotOf(target) : undefined;
  if (!meant || !spot) return;
  const thing = thingAt(frames, spot);
  const isDraft = shownDraft(useDraft.getState()) !== undefined;
  if (isDraft && (meant === 'logs' || meant === 'problem')) return;
  const root = e.currentTarget;
  const card = graph.homeOf(spot.id)?.card;
  const workloads = thing
    ? frames.flatMap(({ sheet }) => sheet.ns.workloads)
    : card?.workload
      ? [card.workload]
      : [];
  if (meant === 'send' && thing) send(root, frames, thing);
  else if (meant === 'open' && thing) press(thing);
  // A card has its button for sending in its focus.
  else if (meant === 'open' || (meant === 'send' && card && !card.totals)) pressCard(spot.id, card);
  else if (meant === 'logs') showLogs(workloads, thing?.key ?? spot.id);
  else if (meant === 'problem') nextProblem();
  else if (meant === 'address') {
    flushSync(requestBrowser);
    document.querySelector<HTMLElement>('[data-id="browser/address"]')?.focus();
  } else if (meant === 'left' || meant === 'right' || meant === 'up' || meant === 'down') {
    elementAt(root, walk(walked, spot, meant))?.focus();
  } else return;
  e.preventDefault();
}
