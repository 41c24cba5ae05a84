// Happy DOM lays nothing out and paints nothing. Pictures are drawn only once their frame has a size.

/** The width of every element. */
const WIDTH = 1000;

class FirstSizeObserver {
  readonly #report: (entries: readonly Partial<ResizeObserverEntry>[]) => void;
  readonly #observed = new Set<Element>();

  constructor(report: (entries: readonly Partial<ResizeObserverEntry>[]) => void) {
    this.#report = report;
  }

  observe(target: Element): void {
    this.#observed.add(target);
    setTimeout(() => {
      if (!this.#observed.has(target)) return;
      const contentRect = target.getBoundingClientRect();
      const borderBoxSize = [{ inlineSize: contentRect.width, blockSize: contentRect.height }];
      this.#report([{ target, borderBoxSize, contentRect }]);
    });
  }

  unobserve(target: Element): void {
    this.#observed.delete(target);
  }

  disconnect(): void {
    this.#observed.clear();
  }
}

class AlwaysInSightObserver extends FirstSizeObserver {
  constructor(report: (entries: readonly Partial<IntersectionObserverEntry>[]) => void) {
    super((entries) =>
      report(entries.map(({ target }) => ({ target: target!, isIntersecting: true }))),
    );
  }
}

/** Has every property, and can be called. */
const blankCanvas: object = new Proxy(() => undefined, {
  get: (_, key) => (key === Symbol.toPrimitive ? () => 0 : blankCanvas),
  apply: () => blankCanvas,
});

function defineValues(target: object, values: Readonly<Record<string, unknown>>): void {
  for (const [key, value] of Object.entries(values))
    Object.defineProperty(target, key, { value, configurable: true, writable: true });
}

/** Unlike browsers, Happy DOM reports a canceled animation as an unhandled rejection. */
function animate(this: Element, frames: Keyframe[], options: KeyframeEffectOptions): Animation {
  const animation = new Animation(new KeyframeEffect(this, frames, options));
  animation.play();
  animation.finished.catch(() => undefined);
  return animation;
}

/** Gives every element of the window the same size, and puts it in sight. */
export function fixLayout(height: number): void {
  const sizes = { clientWidth: WIDTH, clientHeight: height };
  defineValues(Element.prototype, {
    ...sizes,
    animate,
    getBoundingClientRect: () => new DOMRect(0, 0, WIDTH, height),
  });
  defineValues(HTMLElement.prototype, { ...sizes, offsetWidth: WIDTH, offsetHeight: height });
  defineValues(HTMLCanvasElement.prototype, {
    getContext: () => blankCanvas,
    transferControlToOffscreen: () => blankCanvas,
  });
  defineValues(document, { fonts: { load: async () => [], ready: Promise.resolve() } });
  Object.assign(window, {
    // There are no stylesheets, and Happy DOM would search the document for them at each call.
    getComputedStyle: (element: HTMLElement) => element.style,
    ResizeObserver: FirstSizeObserver,
    IntersectionObserver: AlwaysInSightObserver,
  });
}
