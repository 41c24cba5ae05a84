/** The edges of a box in the window, px. */
export interface Edges {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

/** Boxes may touch by this much, px. */
export const SLACK = 1.5;

/** Below this opacity a thing cannot be seen, and from the second it hides what is behind it. */
const FAINT = 0.15;
const OPAQUE = 0.85;

/** Returns the part that two boxes share. It has no area if they are apart. */
export function shared(a: Edges, b: Edges): Edges {
  return {
    left: Math.max(a.left, b.left),
    top: Math.max(a.top, b.top),
    right: Math.min(a.right, b.right),
    bottom: Math.min(a.bottom, b.bottom),
  };
}

export function touches(a: Edges, b: Edges): boolean {
  return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
}

export function hasArea({ left, top, right, bottom }: Edges): boolean {
  return right - left > SLACK && bottom - top > SLACK;
}

/** Returns the alpha of a computed color or paint. */
function alphaOf(color: string): number {
  if (color === 'none') return 0;
  return Number(/(?:^rgba\(.*,|\/)\s*([\d.]+)\)$/.exec(color)?.[1] ?? 1);
}

/** Returns a function that reads a fact of each element only once. */
function remembered<Fact>(read: (element: Element) => Fact): (element: Element) => Fact {
  const facts = new Map<Element, Fact>();
  return (element) => {
    if (!facts.has(element)) facts.set(element, read(element));
    return facts.get(element)!;
  };
}

/** How an element appears, with what it inherits from its ancestors. */
interface Look {
  readonly style: CSSStyleDeclaration;
  readonly opacity: number;
  /** Pixels on the screen for each of its own. */
  readonly scale: number;
}

/** Reads how elements appear. It remembers them, so it serves one measurement. */
export class Sight {
  readonly #looks = new Map<Element, Look>();

  readonly edgesOf = remembered((element): Edges => {
    const { left, top, right, bottom } = element.getBoundingClientRect();
    return { left, top, right, bottom };
  });

  readonly isOpaque = remembered((element) => this.#fillOf(element) >= OPAQUE);

  readonly #layoutOf = remembered((element) => {
    const { overflowX, overflowY, position, display, flexWrap } = getComputedStyle(element);
    // A high diagram is dragged, as a page is scrolled.
    const isDragged = element.matches(':is(.app, .narrow) .dg:has(.camera-tools) .react-flow');
    return { overflowX, overflowY: isDragged ? 'auto' : overflowY, position, display, flexWrap };
  });

  readonly #screen: Edges = { left: 0, top: 0, right: innerWidth, bottom: innerHeight };

  look(element: Element): Look {
    let look = this.#looks.get(element);
    if (look) return look;
    const style = getComputedStyle(element);
    // The gallery itself makes the root transparent.
    if (!element.parentElement) return { style, opacity: 1, scale: 1 };
    const parent = this.look(element.parentElement);
    // Such a path leaves a text to screen readers.
    const opacity = style.clipPath === 'inset(50%)' ? 0 : parent.opacity * Number(style.opacity);
    const toScreen = element instanceof SVGGraphicsElement && element.getScreenCTM();
    const { c, d } =
      toScreen || (style.transform === 'none' ? { c: 0, d: 1 } : new DOMMatrix(style.transform));
    const own = Number(style.scale.split(' ').at(-1)?.replace('none', '1')) * Number(style.zoom);
    look = { style, opacity, scale: Math.hypot(c, d) * (toScreen ? 1 : parent.scale * own) };
    this.#looks.set(element, look);
    return look;
  }

  isVisible(element: Element): boolean {
    const { style, opacity } = this.look(element);
    const isDrawn = style.display === 'contents' || element.checkVisibility();
    return (
      isDrawn && style.visibility === 'visible' && opacity > FAINT && !element.closest('.sr, .skip')
    );
  }

  #fillOf(element: Element): number {
    const { style, opacity } = this.look(element);
    if (element instanceof HTMLElement) return opacity * alphaOf(style.backgroundColor);
    const isShape = element instanceof SVGGeometryElement;
    return isShape ? opacity * alphaOf(style.fill) * Number(style.fillOpacity) : 0;
  }

  /** Returns whether an element shows as a box of its own on the one behind it. A mere mask for a line does not. */
  standsOut(element: Element, behind: Element | undefined): boolean {
    const colorOf = (of: Element): string =>
      this.look(of).style[of instanceof SVGElement ? 'fill' : 'backgroundColor'];
    return this.#hasOutline(element) || !behind || colorOf(element) !== colorOf(behind);
  }

  /** Returns whether an element has a fill or an outline of its own. */
  isPainted(element: Element): boolean {
    return this.#hasOutline(element) || this.#fillOf(element) > 0;
  }

  #hasOutline(element: Element): boolean {
    const { style } = this.look(element);
    return element instanceof SVGGeometryElement
      ? style.stroke !== 'none'
      : parseFloat(style.borderTopWidth) > 0 && alphaOf(style.borderTopColor) > 0;
  }

  /** Returns what is left of a box inside `from`, and what cuts it without letting the user scroll to the rest. */
  clip(
    box: Edges,
    from: Element | null,
  ): { readonly seen: Edges; readonly cutBy?: Element | undefined } {
    let seen = box;
    let cutBy: Element | undefined;
    let [scrollsX, scrollsY] = [false, false];
    for (let element = from; element; element = element.parentElement) {
      const { overflowX, overflowY, position, display, flexWrap } = this.#layoutOf(element);
      const isRoot = element === document.documentElement;
      const hasBox =
        element instanceof SVGSVGElement
          ? !element.ownerSVGElement
          : !/^(contents|inline)$/.test(display);
      if (isRoot || (overflowX !== 'visible' && hasBox)) {
        const limit = isRoot ? this.#screen : this.edgesOf(element);
        scrollsX ||= /auto|scroll/.test(overflowX);
        scrollsY ||= /auto|scroll/.test(overflowY);
        const cutsX = seen.left < limit.left - SLACK || seen.right > limit.right + SLACK;
        const cutsY = seen.top < limit.top - SLACK || seen.bottom > limit.bottom + SLACK;
        // A row of fixed height drops the items that wrap, such as the tabs that a menu lists.
        const isDropped = flexWrap === 'wrap' && seen.top >= limit.bottom - SLACK;
        if (hasArea(seen) && !isDropped && ((cutsX && !scrollsX) || (cutsY && !scrollsY)))
          cutBy ??= element;
        seen = shared(seen, limit);
      }
      if (position === 'fixed') element = document.body;
    }
    return { seen, cutBy };
  }
}
