// The functions of this file run in the page. `IN_PAGE` is their source, so they use no other value.

/** A place to press, in the window. */
export interface Target {
  readonly name: string;
  readonly x: number;
  readonly y: number;
}

/** The page after a step. */
export interface Sight {
  readonly faults: readonly string[];
  /** The controls that can be pressed, for each selector that was asked for. */
  readonly targets: readonly (readonly Target[])[];
}

interface Edges {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

function all(selector: string, within: ParentNode = document): Element[] {
  const options = { visibilityProperty: true, opacityProperty: true };
  return [...within.querySelectorAll(selector)].filter(
    (e) => e.checkVisibility(options) && !e.closest('[inert], .sr, .skip'),
  );
}

function nameOf(e: Element): string {
  const own = e.getAttribute('data-id') ?? `${e.localName}.${[...e.classList].join('.')}`;
  const isPlain = /\.(cut|dim|mono|nopan|link)?$/.test(own) && e.parentElement;
  return isPlain ? `${nameOf(e.parentElement)} ${e.localName}` : own;
}

/** Returns what the ancestors leave of a box, and the one that hides a part without scrolling to it. */
function clip(box: Edges, from: Element | null): Edges & { readonly hider?: Element | undefined } {
  let { left, top, right, bottom } = box;
  let hider: Element | undefined;
  let [scrollsX, scrollsY] = [false, false];
  const slack = Math.max(2, (bottom - top) / 4);
  for (let e = from; e; e = e.parentElement) {
    const { overflowX, overflowY, position, display, clipPath } = getComputedStyle(e);
    if (clipPath === 'inset(50%)') return { left, top, right: left, bottom: top };
    const isRoot = e === document.documentElement;
    if ((isRoot || overflowX !== 'visible') && !/^(contents|inline)$/.test(display)) {
      const r = isRoot ? new DOMRect(0, 0, innerWidth, innerHeight) : e.getBoundingClientRect();
      // A map that is larger than its panel is dragged, and Monaco scrolls by itself.
      const moves = e.matches('.react-flow, .monaco-editor *');
      scrollsX ||= moves || /auto|scroll/.test(overflowX);
      scrollsY ||= moves || /auto|scroll/.test(overflowY);
      const cutsX = !scrollsX && (left < r.left - 2 || right > r.right + 2);
      const cutsY = !scrollsY && (top < r.top - slack || bottom > r.bottom + slack);
      if ((cutsX || cutsY) && right > left && bottom > top) hider ??= e;
      [left, right] = [Math.max(left, r.left), Math.min(right, r.right)];
      [top, bottom] = [Math.max(top, r.top), Math.min(bottom, r.bottom)];
    }
    if (position === 'fixed') e = document.body;
  }
  return { left, top, right, bottom, hider };
}

/** Returns a point at which a control can be pressed, or what lies on most of it; nothing if it is out of sight. */
function reach(control: Element): Target | Element | undefined {
  const from = getComputedStyle(control).position === 'fixed' ? null : control.parentElement;
  const { left, top, right, bottom } = clip(control.getBoundingClientRect(), from);
  if (right - left < 8 || bottom - top < 8) return undefined;
  const points = [0.5, 0.3, 0.7, 0.15, 0.85].map((share) => ({
    name: nameOf(control),
    x: left + share * (right - left),
    y: (top + bottom) / 2,
  }));
  const hits = points.map(({ x, y }) => document.elementFromPoint(x, y));
  const own = control.closest('label') ?? control;
  const others = hits.filter((hit) => hit && !own.contains(hit) && !hit.contains(own));
  return others.length > 2 ? others[0]! : points[hits.findIndex((hit) => control.contains(hit))];
}

function coveredControls(): string[] {
  // These open above the page on purpose, and close with Escape.
  const layers =
    'dialog, [role=dialog], [role=menu], .settings, .scene-cover, .sched-grouped, .sched-scores, .callout, .rules-drawer, [data-id="region/why"]';
  return all('button, a[href], input, select, summary').flatMap((control) => {
    const found = reach(control);
    if (!(found instanceof Element)) return [];
    const layer = found.closest(layers);
    if (layer && !layer.contains(control)) return [];
    // The head of a card is as wide as the card, and a flag stands beside its name.
    if (control.matches('.hh') && found.matches('.flag')) return [];
    // A lane's steps scroll out from under its name, and the map is dragged from under its tools.
    if (found.closest('.lanes, .canvas .tools') && control.closest('.track, .react-flow'))
      return [];
    return [`covered: ${nameOf(control)} by ${nameOf(found)}`];
  });
}

function cutTexts(): string[] {
  const range = document.createRange();
  return all('body :not(.xterm *, .monaco-editor *, textarea, option)').flatMap((e) => {
    const texts = [...e.childNodes].filter((n) => n instanceof Text && n.data.trim() !== '');
    if (texts.length === 0) return [];
    range.setStartBefore(texts[0]!);
    range.setEndAfter(texts.at(-1)!);
    const hider = [...range.getClientRects()].map((r) => clip(r, e).hider).find(Boolean);
    const words = texts[0]!.textContent!.trim();
    const tip = e.closest<HTMLElement>('[title]')?.title ?? '';
    const isInTip = words.match(/[\p{L}\d]+/gu)?.every((word) => tip.includes(word));
    return hider && !isInTip ? [`cut: ${nameOf(e)} by ${nameOf(hider)} ("${words}")`] : [];
  });
}

function openScenes(): Element[] {
  const scenes = all('.scene-cover, .sched, .offer-bubble');
  return scenes.filter((scene) => !scenes.some((s) => s !== scene && s.contains(scene)));
}

function shownView(): string {
  const views = '[data-id="region/cluster"], .application, .traffic-view';
  return all(views)[0]?.classList[0] ?? '';
}

function strayScenes(viewBefore: string): string[] {
  const scenes = openScenes();
  const view = shownView();
  if (scenes.length > 1) return [`scenes: ${scenes.map(nameOf).join(' and ')}`];
  const [scene] = scenes;
  if (!scene || view === '') return [];
  const isForMap = scene.matches('.sched, .offer-bubble, [data-scene=schedule]');
  const hasStayed = viewBefore !== '' && viewBefore !== view && !scene.matches('.offer-bubble');
  const isStray = hasStayed || (isForMap && view !== 'canvas' && !scene.closest('.present'));
  return isStray ? [`scene: ${nameOf(scene)} in ${view}`] : [];
}

function strayCaption(): string[] {
  const [caption] = all('[data-id=caption]');
  if (!caption) return [];
  const text = caption.textContent;
  const owner = caption.getAttribute('data-owner')!;
  const subjects: Record<string, string> = {
    scene: '.scene-cover, .sched, .present, [data-id="region/cluster"]',
    request: '.application',
    rollout: '.application',
    cell: '.application',
    load: '.application, .traffic-view',
    path: '.traffic-view',
    race: '[data-id=race]',
  };
  const machines = all('[data-level=card] [data-id^="Node/"]').map((e) => nameOf(e).slice(5));
  const named = machines.length > 0 ? (text.match(/\b(cp|worker)-\d+/g) ?? []) : [];
  const faults = {
    'is empty': text.trim() === '',
    'has a placeholder': /\{\{|\*\*|undefined|NaN/.test(text),
    'has another language': /[가-힣]/.test(text) !== (document.documentElement.lang === 'ko'),
    'has no picture': owner in subjects && all(subjects[owner]!).length === 0,
    'names another machine': named.some((name) => !machines.includes(name)),
  };
  return Object.entries(faults).flatMap(([fault, isSo]) =>
    isSo && (text !== '' || fault === 'is empty') ? `caption: ${owner} ${fault} ("${text}")` : [],
  );
}

/** Pauses the clock, and waits until nothing is loaded, prepared or moved any more. */
async function settle(): Promise<void> {
  const busy = '[data-phase=preparing], .present[aria-busy=true], #root > .skeleton';
  do await window.kubarium.shown();
  while (all(busy).length > 0);
  if (all('[data-id="button/play"] .lucide-pause').length > 0) await window.kubarium.pause();
  for (const animation of document.getAnimations())
    if (animation.effect?.getComputedTiming().endTime !== Infinity) animation.finish();
}

async function look(selectors: readonly string[]): Promise<Sight> {
  await settle();
  const { dataset } = document.body;
  const faults = [
    ...coveredControls(),
    ...cutTexts(),
    ...strayScenes(dataset['viewBefore'] ?? ''),
    ...strayCaption(),
    ...all('.fault, .crash').map((e) => `error: ${e.textContent}`),
  ];
  dataset['viewBefore'] = shownView();
  const targets = selectors.map((selector) =>
    all(`:is(${selector}):not(:disabled)`)
      .map(reach)
      .filter((found): found is Target => found !== undefined && !(found instanceof Element)),
  );
  return { faults: [...new Set(faults)], targets };
}

/** An expression for the function that checks the page, given the selectors of the next targets. */
export const IN_PAGE = `(() => {
  ${[all, nameOf, clip, reach, coveredControls, cutTexts, openScenes, shownView].join('\n')}
  ${[strayScenes, strayCaption, settle].join('\n')}
  return ${String(look)};
})()`;
