import type { Page } from '@playwright/test';
import { SCENE_NAMES } from '../../../src/protocol/sceneNames.ts';
import { VIEWS } from '../../../src/app/base/stores/views.ts';
import type { Listed, Opened, PictureFault, Place } from './Gallery.ts';
import type { PictureExample } from '../../../src/tooling/testing/pictureExamples.ts';
import { type Visit, visitPlaces, visitSlides } from './visitPlaces.ts';

/** Every scene, every view, an opened Service, and Over time. */
export const SUBJECTS = [...SCENE_NAMES, ...VIEWS, 'service', 'time'];

export const SIZES = [
  '390x844',
  '820x1180',
  '1024x768',
  '1366x768',
  '1440x900',
  '1536x730',
  '1920x1080',
  '2560x1440',
] as const;
export const LANGUAGES = ['en', 'ko'] as const;

/** The workers of the default cluster, and the seeds within which a Pod has gone to each. */
const WORKERS = 3;
const SEEDS_MAX = 20;

/** How an example is looked at. */
export interface Screen {
  readonly size: (typeof SIZES)[number];
  readonly language: (typeof LANGUAGES)[number];
  readonly place: Place;
}

/** An example that has run in a page. */
export interface Run extends Opened {
  readonly page: Page;
  /** `schedule one worker-2`, `gates quota long`. */
  readonly name: string;
}

/** A step on a screen. */
export interface Picture extends Screen {
  readonly step: number;
  readonly faults: readonly PictureFault[];
}

/** Runs the examples of the gallery's build, one at a time. */
export class GalleryHost {
  readonly #address: string;
  /** Returns a blank tab with empty storage, and ends what the last one showed. */
  readonly newPage: () => Promise<Page>;

  constructor(address: string, newPage: () => Promise<Page>) {
    this.#address = address;
    this.newPage = newPage;
  }

  async list(subject: string): Promise<readonly Listed[]> {
    // An embed starts no cluster before a click.
    const page = await this.#load('embed=map&start=click');
    return page.evaluate((name) => window.gallery.list(name), subject);
  }

  /** Runs an example in a new page. */
  async open(
    subject: string,
    { variant, scenario }: Listed,
    { seed = 1, hasLongNames = false } = {},
  ): Promise<Run> {
    const page = await this.#load(`scenario=${scenario}&seed=${seed}&paused=1&details=0`);
    const opened = await page.evaluate((given) => window.gallery.open(...given), [
      subject,
      variant,
      hasLongNames,
    ] as const);
    const name = [subject, variant, hasLongNames ? 'long' : opened.firstNode]
      .filter(Boolean)
      .join(' ');
    return { ...opened, page, name };
  }

  /** Yields the runs of an example: with its first Pod on each worker, and with long names. */
  async *runs(subject: string, example: Listed): AsyncGenerator<Run> {
    const nodes = new Set<string | undefined>();
    let hasNames = false;
    for (let seed = 1; nodes.size < WORKERS && !nodes.has(undefined); seed++) {
      if (seed > SEEDS_MAX) throw new Error(`the first Pod went only to ${[...nodes].join()}`);
      const run = await this.open(subject, example, { seed });
      if (!nodes.has(run.firstNode)) yield run;
      nodes.add(run.firstNode);
      ({ hasNames } = run);
    }
    if (hasNames) yield await this.open(subject, example, { hasLongNames: true });
  }

  /** Yields the places of an example. */
  visits(page: Page, example: PictureExample, only?: RegExp): AsyncGenerator<Visit> {
    return visitPlaces(page, this.#address, example, only);
  }

  /** Yields the slides of a built-in lecture. */
  slides(page: Page, lecture: string) {
    return visitSlides(page, this.#address, lecture);
  }

  async #load(query: string): Promise<Page> {
    const page = await this.newPage();
    await page.goto(`${this.#address}?lang=en&${query}`);
    return page;
  }
}

/** Yields each step of a run on each screen, while the page shows it. */
export async function* picturesOf(
  { page, steps, places }: Run,
  screens: readonly Screen[],
): AsyncGenerator<Picture> {
  for (const screen of screens.filter(({ place }) => places.includes(place))) {
    const [width = 0, height = 0] = screen.size.split('x').map(Number);
    await page.setViewportSize({ width, height });
    // Panels take their widths two frames after the window has changed.
    await page.evaluate(async () => {
      for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
    });
    for (let step = 0; step < steps; step++) {
      const faults = await page.evaluate(
        async (given) => {
          await window.gallery.show(...given);
          return window.gallery.measure();
        },
        [step, screen.place, screen.language] as const,
      );
      yield { ...screen, step, faults };
    }
  }
}

/** Returns a line for each fault of a picture. */
export function faultLines(
  { name }: Run,
  { size, language, place, step, faults }: Picture,
): string[] {
  const picture = `${name}, step ${step + 1}, ${size} ${language} ${place}`;
  return faults.map(({ kind, where, detail }) => `${kind} | ${where} | ${detail} | ${picture}`);
}
