import { isPlain } from '../../base/stores/motion.ts';
import { prefersLessMotion } from '../../base/kit/prefersLessMotion.ts';
import type { ViewId } from '../../base/stores/views.ts';
import { domName } from '../../base/stores/views.ts';
import { useView } from '../../base/stores/viewStore.ts';
import './switchViews.css';

const FADE_MS = 120;
const GLIDE_MS = 450;
const APART_MS = 15;
const GLIDING_MAX = 40;
/** How long the new view may take to draw its Pods, ms. */
const DRAWN_WITHIN_MS = 800;

const POD = '[data-id^="Pod/"]';

function panelOf(view: ViewId): HTMLElement | null {
  return document.getElementById(`panel-${domName(view)}`);
}

function boxOf(element: Element) {
  const { left, top, width, height } = element.getBoundingClientRect();
  return { left: `${left}px`, top: `${top}px`, width: `${width}px`, height: `${height}px` };
}

/** Adds an element above the page, in the place of another one. It is not part of the content. */
function overlay(over: Element, className: string, ...children: readonly Node[]): HTMLElement {
  const element = document.createElement('div');
  element.className = className;
  element.inert = true;
  element.ariaHidden = 'true';
  Object.assign(element.style, boxOf(over));
  element.append(...children);
  for (const name of ['id', 'data-id', 'data-uid']) {
    for (const copy of element.querySelectorAll(`[${name}]`)) copy.removeAttribute(name);
  }
  return document.body.appendChild(element);
}

function fadeOut(element: HTMLElement): void {
  const fading = element.animate({ opacity: [1, 0] }, { duration: FADE_MS, fill: 'forwards' });
  fading.onfinish = fading.oncancel = () => element.remove();
}

/** Returns the Pods that are in sight in a panel, by key. */
function podsIn(panel: HTMLElement | null): ReadonlyMap<string, HTMLElement> {
  const { top = 0, bottom = 0 } = panel?.getBoundingClientRect() ?? {};
  const shown = [...(panel?.querySelectorAll<HTMLElement>(POD) ?? [])].filter((pod) => {
    const box = pod.getBoundingClientRect();
    return box.width > 0 && box.bottom > top && box.top < bottom;
  });
  return new Map(shown.map((pod) => [pod.dataset['id']!, pod]));
}

/** Resolves to the Pods of a view once they are drawn and have stopped moving. */
async function settledPods(view: ViewId): Promise<ReadonlyMap<string, HTMLElement>> {
  let before = '';
  for (const end = performance.now() + DRAWN_WITHIN_MS; performance.now() < end;) {
    await new Promise(requestAnimationFrame);
    const pods = podsIn(panelOf(view));
    const now = JSON.stringify([...pods.values()].map(boxOf));
    if (pods.size > 0 && now === before) return pods;
    before = now;
  }
  return new Map();
}

/** Moves a copy of each Pod from its place in the old view to its place in the new one. */
async function glide(from: HTMLElement, view: ViewId): Promise<void> {
  const copies = [...podsIn(from)].slice(0, GLIDING_MAX).flatMap(([key, pod]) => {
    const chip = pod.querySelector('.workload-chip:not(.w0)')?.cloneNode();
    const end = document.createTextNode(key.split(/[/-]/).at(-1)!);
    return chip ? { key, copy: overlay(pod, 'gliding-pod', chip, end) } : [];
  });
  if (copies.length === 0) return;
  document.body.classList.add('pods-glide');
  const targets = await settledPods(view);
  document.body.classList.remove('pods-glide');
  copies.forEach(({ key, copy }, i) => {
    const target = targets.get(key);
    if (!target) return fadeOut(copy);
    const timing = { duration: GLIDE_MS, delay: i * APART_MS, easing: 'ease-in-out' };
    target.animate({ opacity: [0, 0] }, { ...timing, fill: 'backwards' });
    const moving = copy.animate(boxOf(target), { ...timing, fill: 'forwards' });
    moving.onfinish = moving.oncancel = () => fadeOut(copy);
  });
}

/**
 * Animates the switch between the views Cluster and Application. It runs before React
 * replaces the old view. Called once.
 */
export function switchViews(): void {
  useView.subscribe(({ view }, was) => {
    if (view === was.view) return;
    const old = panelOf(was.view);
    if (!old || view === 'traffic' || was.view === 'traffic' || isPlain()) return;
    fadeOut(overlay(old, 'fading-view', old.cloneNode(true)));
    if (!prefersLessMotion()) void glide(old, view);
  });
}
