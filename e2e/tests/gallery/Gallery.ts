/** The kinds of faults that the gallery measures. */
export type FaultKind = 'clipped' | 'overlap' | 'outside' | 'tiny' | 'empty';

export interface PictureFault {
  readonly kind: FaultKind;
  /** The element, by its class or test id. */
  readonly where: string;
  readonly detail: string;
}

export interface Inspection {
  readonly texts: readonly string[];
  readonly faults: readonly PictureFault[];
}

/** Where a picture is shown: in the page, or in Present. */
export type Place = 'page' | 'present';

/** An example of a scene or a view, and the cluster that the page must have started with. */
export interface Listed {
  readonly variant: string;
  readonly scenario: string;
}

/** What the run of an example has led to. */
export interface Opened {
  readonly steps: number;
  readonly places: readonly Place[];
  /** Long names would change its pictures. */
  readonly hasNames: boolean;
  /** The node of the first Pod, if the picture is drawn on the map. */
  readonly firstNode: string | undefined;
}

/** `window.gallery`, which only the gallery's build has. A subject is a scene's name or a view's. */
export interface Gallery {
  list(subject: string): Promise<readonly Listed[]>;
  /** Runs an example. A page opens only one. */
  open(subject: string, variant: string, hasLongNames?: boolean): Promise<Opened>;
  /** Shows a step of the example, and resolves once the picture stands still. */
  show(step: number, place?: Place, language?: 'en' | 'ko'): Promise<void>;
  /** Returns the current screen, as the parameters of a link. */
  screen(): Readonly<Record<string, string>>;
  /** Returns the link that Share offers. */
  link(): Promise<string>;
  /** Adds the screen to the recording as a slide. */
  addSlide(): Promise<void>;
  /** Presents the recorded slides, also in a layout whose Present menu is out of sight. */
  presentSlides(): Promise<void>;
  measure(): readonly PictureFault[];
  /** Returns the labels that are in view in an element, or else in the view's picture, and their faults. */
  inspect(selector: string, leastText: number): Promise<Inspection>;
  /** The page is painted only for a screenshot. */
  setPainted(isPainted: boolean): void;
}

/** `window.screens`, which a test adds to the real page. */
export interface Screens {
  /**
   * Waits until the picture in an element stands still, and returns its labels and their faults.
   * The objects with the keys in `subject` must be whole if they are drawn.
   */
  inspect(selector: string, leastName: number, subject: readonly string[]): Promise<Inspection>;
}

declare global {
  interface Window {
    gallery: Gallery;
    screens: Screens;
  }
}
