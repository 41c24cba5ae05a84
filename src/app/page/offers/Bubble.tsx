import type { ReactNode, SyntheticEvent, WheelEvent } from 'react';
import { useLayoutEffect, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { useTranslation } from 'react-i18next';
import type { PodRow } from '../../../protocol/rows.ts';
import { CloseButton } from '../../base/kit/Button.tsx';
import { overlaps, type Rect } from '../../base/kit/geometry.ts';
import { pageClock } from '../../base/kit/pageClock.ts';
import { AFTER_APPLY } from '../../panels/editor/apply/Outcome.tsx';
import './offers.css';
import { placeBubble } from './placeBubble.ts';

/** Interval at which the bubble follows a map that was moved or resized, ms. */
const FOLLOW_MS = 200;

function boxOf(element: Element): Rect {
  const { x, y, width: w, height: h } = element.getBoundingClientRect();
  return { x, y, w, h };
}

/** In a low window the map reaches beyond the screen. */
function visibleBoxOf(element: Element): Rect {
  const box = boxOf(element);
  const y = Math.max(0, box.y);
  return { ...box, y, h: Math.min(box.y + box.h, window.innerHeight) - y };
}

/** Returns the room between a phone's file tabs and Apply. */
function spareBox(): Rect | undefined {
  const [text, apply] = ['.editor-text', '.apply-row'].map((part) =>
    document.querySelector(`.narrow ${part}`),
  );
  if (!text || !apply) return undefined;
  const box = boxOf(text);
  return { ...box, h: boxOf(apply).y - box.y };
}

/** An editor of this width can take the bubble, px. */
const EDITOR_LEAST = 280;

/** Places the bubble on the map. If it would cover a part there, it moves into the editor for good. */
function place(bubble: HTMLElement, pods: readonly PodRow[]): void {
  const mayDock = (bubble.closest<HTMLElement>('.app .editor')?.offsetWidth ?? 0) >= EDITOR_LEAST;
  if (mayDock && bubble.dataset['side'] === 'docked') return;
  const notes = document.querySelector('.narrow .editor-notes');
  if (notes?.textContent && bubble.dataset['side'] === 'row') return;
  const map = document.querySelector('[data-id="region/cluster"]') ?? document.body;
  const boxesOf = (id: (pod: PodRow) => string): readonly Rect[] =>
    pods.flatMap((pod) => map.querySelector(`[data-id="${id(pod)}"]`) ?? []).map(boxOf);
  const cards = boxesOf((pod) => `Pod/${pod.namespace}/${pod.name}`);
  const ceiling = Math.min(...boxesOf((pod) => `Node/${pod.node}`).map((node) => node.y));
  const room = visibleBoxOf(map);
  bubble.style.setProperty('--room', `${room.w}px`);
  const size = { w: bubble.offsetWidth, h: bubble.offsetHeight };
  const elsewhere = { ceiling, spare: spareBox() };
  const beside = placeBubble(size, cards, room, elsewhere);
  const parts = [...map.querySelectorAll('[data-part], .node-cells, .tank-part')].map(boxOf);
  const covers = parts.some((part) => overlaps(part, { ...beside, ...size }));
  const { x, y, side, tip } =
    covers && elsewhere.spare ? placeBubble(size, [], room, elsewhere) : beside;
  Object.assign(bubble.style, { left: `${x}px`, top: `${y}px` });
  bubble.style.setProperty('--tip', `${tip}px`);
  const coversNotes = notes?.textContent && overlaps(boxOf(notes), { x, y, ...size });
  bubble.setAttribute('data-side', mayDock && covers ? 'docked' : coversNotes ? 'row' : side);
}

/** On a phone the editor comes and goes. */
function findSlot(): HTMLElement {
  return document.getElementById(AFTER_APPLY) ?? document.body;
}

/** Gives the focus back to Apply before a key closes the bubble. */
function returnFocus(): void {
  document.querySelector<HTMLElement>('[data-id="button/apply"]')?.focus();
}

/** Keeps the keyboard's focus from being lost with the bubble. */
function rescueFocus(): void {
  if (document.querySelector('.offer-bubble :focus-visible')) returnFocus();
}

/** React passes a portal's events to the map, which would take them for its own. */
function keepFromMap(e: SyntheticEvent): void {
  e.stopPropagation();
}

/** The browser does not scroll a low window's page from an element that is fixed above it. */
function scrollPage({ currentTarget, deltaY, ctrlKey }: WheelEvent): void {
  if (!ctrlKey && getComputedStyle(currentTarget).position === 'fixed')
    document.querySelector('.narrow, .app')?.scrollBy({ top: deltaY });
}

interface Props {
  readonly name: string;
  /** The Pods that it points to and must not cover. */
  readonly pods: readonly PodRow[];
  readonly onClose: () => void;
  readonly children: ReactNode;
}

/** Renders buttons beside Pods on the map. In the document they follow Apply, as in the Tab order. */
export function Bubble({ name, pods, onClose, children }: Props) {
  const { t } = useTranslation('offers');
  const bubble = useRef<HTMLFieldSetElement>(null);
  const [slot, setSlot] = useState(findSlot);
  useLayoutEffect(() => {
    const follow = (): void => {
      if (findSlot() !== slot) setSlot(findSlot());
      else place(bubble.current!, pods);
    };
    follow();
    // A fixed bubble would trail behind a page that scrolls.
    document.addEventListener('scroll', follow, true);
    const stop = pageClock.every(FOLLOW_MS, follow);
    return () => {
      document.removeEventListener('scroll', follow, true);
      stop();
    };
  }, [pods, slot]);
  useLayoutEffect(() => {
    return rescueFocus;
  }, []);
  return createPortal(
    <fieldset
      ref={bubble}
      className="offer-bubble floating"
      aria-label={name}
      onClickCapture={(e) => e.detail === 0 && returnFocus()}
      onPointerDown={keepFromMap}
      onWheel={scrollPage}
    >
      {children}
      <CloseButton look="disc" label={t('close')} className="offer-close" onClick={onClose} />
    </fieldset>,
    slot,
  );
}
