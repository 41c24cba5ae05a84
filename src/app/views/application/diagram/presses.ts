import type { KeyboardEvent, MouseEvent } from 'react';
import { flushSync } from 'react-dom';
import { requestBrowser } from '../../../base/stores/browserRequested.ts';
import { keyIn } from '../../../base/kit/keys.ts';
import { can } from '../../../base/stores/permissions.ts';
import { typeInTerminal } from '../../../base/stores/terminalLines.ts';
import { select, useView } from '../../../base/stores/viewStore.ts';
import { setUnfolded, showSubview } from '../../../base/stores/applicationStore.ts';
import { nextProblem } from '../problems/currentProblem.ts';
import { enlargeCard, shrinkCard, toggleShelf, useDiagram } from './diagramStore.ts';
import type { Action, Thing } from './layout/Drawing.ts';
import { namespaceInKey } from './layout/keys.ts';
import type { Placed } from './layout/places.ts';
import { isTroubled } from './layout/tiles.ts';
import { move, type Spot, thingAt } from './moves.ts';
import { selectWhenThere } from '../../../base/stores/selectWhenThere.ts';
import { partAt } from './partAttributes.ts';
import { revealLine } from './revealLine.ts';
import type { ObjectPart } from '../../../base/stores/matchStore.ts';

/** Opens the Namespace of a key, and gives the focus to what is drawn for it. */
export function goTo(key: string): void {
  setUnfolded(namespaceInKey(key), true);
  shrinkCard(key);
}

const ACTIONS: Readonly<Record<Action['do'], (target: string) => void>> = {
  pod: (key) => (can('seeInside') ? showSubview('pod', key) : selectWhenThere(key)),
  open: enlargeCard,
  close: () => shrinkCard(useDiagram.getState().opened),
  fold: (name) => setUnfolded(name, false),
  unfold: (name) => setUnfolded(name, true),
  go: goTo,
  shelf: toggleShelf,
};

/** Does what a click or Enter does: the thing's own action, or else it is selected. The editor goes to its line. */
function press({ action, uid, key, within, condition, level }: Thing, part?: ObjectPart): void {
  const written = part ?? (condition && within) ?? key;
  if (written && level !== 1) revealLine(written);
  if (action) ACTIONS[action.do](action.target);
  else if (uid) select(uid);
}

/** Does what Escape does: clears the selection, or else makes the enlarged card small again. */
export function goBack(): void {
  if (useView.getState().selected) select('');
  else ACTIONS.close('');
}

/** Returns the thing that an event's target lies in. */
export function spotOf(target: EventTarget): Spot | undefined {
  const element = (target as Element).closest<HTMLElement>('[data-thing]');
  const frame = element?.closest<HTMLElement>('[data-frame]')?.dataset['frame'];
  return element && frame ? { frame, id: element.dataset['thing']! } : undefined;
}

export function elementAt(root: Element, { frame, id }: Spot): HTMLElement | null {
  return root.querySelector(
    `[data-frame="${CSS.escape(frame)}"] > [data-thing="${CSS.escape(id)}"]`,
  );
}

/** Shows the logs of a Pod, or of a workload's Pod: a troubled one if there is one. */
function showLogs(frames: readonly Placed[], { key }: Thing): void {
  const pods = frames
    .flatMap((f) => f.sheet.ns.workloads)
    .flatMap((w) => w.pods.filter((pod) => w.key === key || pod.key === key));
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
  if (button) button.click();
  else if (thing.action?.do === 'open') press(thing);
}

/** Handles a click on a thing or on one of its values. */
export function click(e: MouseEvent, frames: readonly Placed[]): void {
  const target = e.target as Element;
  if (target.closest('button, fieldset')) return;
  const [thing, part] = [thingAt(frames, spotOf(target)), partAt(target)];
  if (thing) press(thing, part);
  else if (part) revealLine(part);
}

/** Handles a key that was pressed on a thing. */
export function pressKey(e: KeyboardEvent<HTMLElement>, frames: readonly Placed[]): void {
  const meant = keyIn('application', e);
  const spot = (e.target as Element).matches('[data-thing]') ? spotOf(e.target) : undefined;
  const thing = thingAt(frames, spot);
  if (!meant || !spot || !thing) return;
  if (thing.draft && (meant === 'logs' || meant === 'problem')) return;
  const root = e.currentTarget;
  if (meant === 'open') press(thing);
  else if (meant === 'logs') showLogs(frames, thing);
  else if (meant === 'problem') nextProblem();
  else if (meant === 'send') send(root, frames, thing);
  else if (meant === 'address') {
    flushSync(requestBrowser);
    document.querySelector<HTMLElement>('[data-id="browser/address"]')?.focus();
  } else if (meant === 'left' || meant === 'right' || meant === 'up' || meant === 'down') {
    elementAt(root, move(frames, spot, meant))?.focus();
  } else return;
  e.preventDefault();
}
