import type { Inspection, PictureFault } from '../Gallery.ts';
import type { Edges } from './sight.ts';
import { hasArea, shared, Sight, SLACK, touches } from './sight.ts';

/** No text anywhere may be smaller. */
export const TEXT_MIN_PX = 11;
const SPAN_MIN = 0.7;

/** The height of capital letters, as a share of the font size. A line's box is much higher than its ink. */
const INK_EM = 0.72;

/** The frame of each kind of picture, and the part of it that is no tool. The first that is shown counts. */
const FRAMES = [
  ['.scene-box', '*'],
  ['.inside-room', '*'],
  ['.origin-room', '*'],
  ['.rollout-box', '*'],
  ['.expose-room', '*'],
  ['.over-time-room', '*'],
  ['.reach-body', '*'],
  // The browser's wire begins at the frame's edge, however small the drawing is.
  ['[data-id=diagram]', '.dg-content [role=tree] *'],
  ['.traffic-stage', '*'],
  ['.traffic-body', '*'],
  ['[data-id="region/controlplane"]', '*'],
  ['[data-id="region/cluster"]', '.react-flow__viewport *, .users-map *'],
] as const;

/** These scroll and wrap their text by themselves. The letter in a kind's icon is a part of that icon. */
const NO_LABELS = 'textarea, option, title, style, .monaco-editor, .xterm, .kind-icon';

/** One line of a text. */
interface Label {
  readonly element: Element;
  readonly text: string;
  readonly px: number;
  readonly ink: Edges;
}

/** Returns the least size of a label, px. */
type Floor = (label: Label) => number;

const anyText: Floor = () => TEXT_MIN_PX;

/** Returns whether a label is marked as a name in a drawing, or is a part of the name of the object around it. */
function isName({ element, text }: Label): boolean {
  if (element.matches('text[translate=no]:not(.draw-mono)')) return true;
  const key = element.closest('[data-id]')?.getAttribute('data-id') ?? '';
  const name = /^[A-Z]\w+\/(?:.*\/)?(.+)/.exec(key)?.[1];
  return text.length > 2 && text.split(/[…\n]/).every((part) => name?.includes(part));
}

function nameOf(element: Element): string {
  const id = element.getAttribute('data-id')?.replace(/^(Pod|Node|cp-\d|worker-\d)\/.*/, '$1');
  const own = id ?? element.classList[0];
  if (own !== undefined && !/^(cut|dim|mono|btn)$/.test(own)) return own;
  return element.parentElement ? `${nameOf(element.parentElement)} ${element.localName}` : 'screen';
}

function labelsIn(root: Element, sight: Sight): Label[] {
  const labels: Label[] = [];
  const range = document.createRange();
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    const [element, text] = [node.parentElement!, node.textContent!.trim()];
    if (text === '' || element.closest(NO_LABELS) || !sight.isVisible(element)) continue;
    const { style, scale } = sight.look(element);
    const px = parseFloat(style.fontSize) * scale;
    range.selectNodeContents(node);
    for (const { left, right, top, height } of range.getClientRects()) {
      // A turned text is higher than its font.
      const margin = height > 2 * px ? 0 : (height - INK_EM * px) / 2;
      const ink = { left, right, top: top + margin, bottom: top + height - margin };
      if (hasArea(ink)) labels.push({ element, text, px, ink });
    }
  }
  return labels;
}

/** Returns the opaque elements directly above and below a label, at its start, middle and end. */
function layersAt({ element, px }: Label, { left, right, top, bottom }: Edges, sight: Sight) {
  const inset = Math.min(px / 4, (right - left) / 2);
  return [left + inset, (left + right) / 2, right - inset].map((x) => {
    const stack = document.elementsFromPoint(x, (top + bottom) / 2);
    const own = stack.findIndex((other) => other.contains(element) || element.contains(other));
    const isOpaque = (other: Element): boolean => sight.isOpaque(other);
    return {
      above: stack.slice(0, Math.max(own, 0)).find(isOpaque),
      below: stack.slice(own).filter(isOpaque),
    };
  });
}

/** An ellipsis may shorten a text that its tooltip has in full. */
function isShortened({ element, text }: Label, cutBy: Element, sight: Sight): boolean {
  const tip = element.closest('[title]')?.getAttribute('title');
  return sight.look(cutBy).style.textOverflow === 'ellipsis' && tip?.includes(text) === true;
}

/** Returns how a label is clipped, if it is, and its part that is seen. */
function clipping(label: Label, sight: Sight): { readonly how?: string; readonly seen?: Edges } {
  const { element, ink } = label;
  const { seen, cutBy } = sight.clip(ink, element);
  const isCut = cutBy && !isShortened(label, cutBy, sight);
  if (!hasArea(seen)) return isCut ? { how: `is cut off by ${nameOf(cutBy)}` } : {};
  const layers = layersAt(label, seen, sight);
  // What lies wholly under a card is meant to be replaced by it.
  if (layers.every(({ above }) => above)) return {};
  if (isCut) return { seen, how: `is cut by ${nameOf(cutBy)}` };
  const cover = layers.find(({ above }) => above)?.above;
  // The user opens this drawer over the picture.
  if (cover?.closest('.rules-drawer')) return {};
  if (cover) return { seen, how: `is partly under ${nameOf(cover)}` };
  const [card, behind] = layers[1]!.below;
  if (!card?.matches('rect, :not(svg *)') || !sight.standsOut(card, behind)) return { seen };
  const { left, right } = card.getBoundingClientRect();
  const sticksOut = seen.left < left - SLACK || seen.right > right + SLACK;
  return sticksOut ? { seen, how: `sticks out of ${nameOf(card)}` } : { seen };
}

/** Returns the labels that can have a fault. Only these get hit tests, which take most of a measurement's time. */
function suspects(
  labels: readonly Label[],
  cover: Element | null,
  sight: Sight,
  floor = anyText,
): Label[] {
  const shapes = [...document.body.querySelectorAll(':not(g, text, tspan, use, .lucide *)')]
    .filter((shape) => !isCovered(shape, cover) && shape.checkVisibility())
    .map((shape) => ({ shape, box: sight.edgesOf(shape) }));
  const mayEndIn = ({ element, ink }: Label, shape: Element, box: Edges): boolean => {
    if (!touches(box, ink) || !sight.isOpaque(shape)) return false;
    // A round shape can end within its box. In SVG, later elements lie on top.
    const isLater = element.compareDocumentPosition(shape) & Node.DOCUMENT_POSITION_FOLLOWING;
    if (isLater && shape instanceof SVGElement) return true;
    const { left, top, right, bottom } = sight.clip(box, shape.parentElement).seen;
    return left > ink.left || top > ink.top || right < ink.right || bottom < ink.bottom;
  };
  return labels.filter(
    (label) =>
      label.px < floor(label) ||
      sight.clip(label.ink, label.element).cutBy ||
      labels.some(
        (other) =>
          other !== label && touches(other.ink, label.ink) && hasArea(shared(other.ink, label.ink)),
      ) ||
      shapes.some(({ shape, box }) => mayEndIn(label, shape, box)),
  );
}

function isCovered(element: Element, cover: Element | null): boolean {
  return cover !== null && cover.parentElement!.contains(element) && !cover.contains(element);
}

function textFaults(labels: readonly Label[], sight: Sight, floor = anyText): PictureFault[] {
  const faults: PictureFault[] = [];
  const before: Label[] = [];
  for (const label of labels) {
    const { element, text, px } = label;
    const report = (kind: PictureFault['kind'], how: string): void =>
      void faults.push({ kind, where: nameOf(element), detail: `"${text}" ${how}` });
    const { how, seen } = clipping(label, sight);
    if (how) report('clipped', how);
    if (!seen) continue;
    if (px < floor(label) - 0.05) report('tiny', `has ${px.toFixed(1)} px`);
    // A shortened text has two boxes: its whole width, and the part that is shown.
    const other = before.find(
      (earlier) =>
        (earlier.element !== element || earlier.text !== text) &&
        hasArea(shared(earlier.ink, seen)),
    );
    if (other) report('overlap', `overlaps "${other.text}" of ${nameOf(other.element)}`);
    before.push({ ...label, ink: seen });
  }
  return faults;
}

function controlFaults(cover: Element | null, sight: Sight): PictureFault[] {
  const controls = document.querySelectorAll(
    'button, a[href], input, select, summary, [role=button]',
  );
  return [...controls].flatMap((control) => {
    if (isCovered(control, cover) || !sight.isVisible(control) || control.closest('[inert]'))
      return [];
    const from =
      sight.look(control).style.position === 'fixed' ? document.body : control.parentElement;
    const { cutBy } = sight.clip(control.getBoundingClientRect(), from);
    const detail =
      cutBy && `"${control.ariaLabel ?? control.textContent}" is outside of ${nameOf(cutBy)}`;
    return detail ? [{ kind: 'outside', where: nameOf(control), detail } as const] : [];
  });
}

function shownFrame(sight: Sight) {
  const frames = FRAMES.map(
    ([selector, drawn]) => [document.querySelector(selector), drawn] as const,
  );
  return frames.find(([element]) => element && sight.isVisible(element)) ?? [];
}

function spanFaults(labels: readonly Label[], sight: Sight): PictureFault[] {
  const [frame, parts] = shownFrame(sight);
  if (!frame) return [{ kind: 'empty', where: 'screen', detail: 'no picture is shown' }];
  const room = frame.getBoundingClientRect();
  const boxes = [
    ...labels
      .filter(({ element }) => frame.contains(element) && element.matches(parts!))
      .map(({ ink }) => ink),
    ...[...frame.querySelectorAll(parts!)]
      .filter((part) => sight.isPainted(part) && sight.isVisible(part))
      .map((part) => part.getBoundingClientRect())
      // A background is no picture.
      .filter(({ width, height }) => width < room.width - SLACK || height < room.height - SLACK),
  ]
    .map((box) => shared(box, room))
    .filter(
      ({ left, top, right, bottom }) =>
        right >= left && bottom >= top && right + bottom > left + top,
    );
  const span = (from: keyof Edges, to: keyof Edges): number =>
    Math.max(
      0,
      Math.max(...boxes.map((box) => box[to])) - Math.min(...boxes.map((box) => box[from])),
    ) /
    (room[to] - room[from]);
  const spans = [span('left', 'right'), span('top', 'bottom')];
  if (spans.some((share) => share >= SPAN_MIN)) return [];
  const detail = `spans ${spans.map((share) => `${Math.round(100 * share)}%`).join(' × ')}`;
  return [{ kind: 'empty', where: nameOf(frame), detail }];
}

/** Returns the result of a measurement during which hit tests find everything that is drawn. */
export function withHitTests<Result>(take: () => Result): Result {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync('* { pointer-events: auto !important }');
  document.adoptedStyleSheets.push(sheet);
  const stills = [...document.querySelectorAll('[inert]')];
  for (const still of stills)
    still.toggleAttribute('inert', !still.checkVisibility({ visibilityProperty: true }));
  const result = take();
  for (const still of stills) still.toggleAttribute('inert', true);
  document.adoptedStyleSheets.pop();
  return result;
}

/** Returns the faults of what the window shows. Beside a scene that covers a view, only its caption counts. */
export function measure(): readonly PictureFault[] {
  const sight = new Sight();
  const cover = document.querySelector('.scene-cover');
  const roots = document.querySelectorAll(cover ? '.scene-cover, [data-id=caption]' : '#root');
  const labels = [...roots].flatMap((root) => labelsIn(root, sight));
  return [
    ...textFaults(suspects(labels, cover, sight), sight),
    ...controlFaults(cover, sight),
    ...spanFaults(labels, sight),
  ];
}

/** Returns a fault for each of these objects that is drawn, but can be seen whole only after panning or scrolling. */
export function subjectFaults(root: Element, keys: readonly string[]): PictureFault[] {
  const sight = new Sight();
  return [...root.querySelectorAll('[data-id]')].flatMap((thing) => {
    const key = thing.getAttribute('data-id')!;
    if (!keys.includes(key) || !sight.isVisible(thing)) return [];
    const box = sight.edgesOf(thing);
    const { seen } = sight.clip(box, thing.parentElement);
    const sides = ['left', 'top', 'right', 'bottom'] as const;
    const side = sides.find((one) => Math.abs(seen[one] - box[one]) > SLACK);
    const detail =
      side && `lacks ${Math.round(Math.abs(seen[side] - box[side]))} px at the ${side}`;
    return detail ? [{ kind: 'outside', where: key, detail } as const] : [];
  });
}

/** Returns the labels that are in view in an element, or else in the view's picture and the strip, and their faults. */
export function inspect(
  element: Element | null,
  leastText: number,
  leastName = leastText,
): Inspection {
  const sight = new Sight();
  const floor: Floor = (label) => (isName(label) ? leastName : leastText);
  const root = element ?? shownFrame(sight)[0];
  const strip = element ? null : document.querySelector('[data-id="region/traffic"]');
  const labels = [root, strip].flatMap((part) => (part ? labelsIn(part, sight) : []));
  const chosen = [...(root?.querySelectorAll('select') ?? [])].filter((list) =>
    sight.isVisible(list),
  );
  return {
    texts: labels
      .filter((label) => hasArea(sight.clip(label.ink, label.element).seen))
      .map(({ text }) => text)
      .concat(chosen.map(({ value }) => value)),
    faults: textFaults(suspects(labels, null, sight, floor), sight, floor),
  };
}
