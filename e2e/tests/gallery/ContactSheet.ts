import type { Browser, CDPSession, Page } from '@playwright/test';

/** The width of a sheet, and the height of a picture on it, px. */
const SHEET_WIDTH = 2000;
const PICTURE_HEIGHT = 300;

/** Small screenshots on one image. Those with faults have a red frame. */
export class ContactSheet {
  readonly #page: Page;
  readonly #session: Promise<CDPSession>;
  readonly #figures: string[] = [];

  constructor(page: Page) {
    this.#page = page;
    this.#session = page.context().newCDPSession(page);
  }

  /** Adds what the page shows. Playwright's own screenshots cannot be scaled, and take much longer. */
  async add(caption: string, hasFaults: boolean): Promise<void> {
    const { width, height } = this.#page.viewportSize()!;
    const clip = { x: 0, y: 0, width, height, scale: PICTURE_HEIGHT / height };
    await this.#page.evaluate(() => window.gallery.setPainted(true));
    const { data } = await (
      await this.#session
    ).send('Page.captureScreenshot', { format: 'jpeg', clip, optimizeForSpeed: true });
    await this.#page.evaluate(() => window.gallery.setPainted(false));
    this.#figures.push(
      `<figure style="margin: 0; border: 3px solid ${hasFaults ? 'red' : 'white'}; background: white">
        <img src="data:image/jpeg;base64,${data}"><figcaption>${caption}</figcaption></figure>`,
    );
  }

  async save(browser: Browser, path: string): Promise<void> {
    const sheet = await browser.newPage({
      viewport: { width: SHEET_WIDTH, height: PICTURE_HEIGHT },
    });
    const style =
      'display: flex; flex-wrap: wrap; gap: 4px; background: gray; font: 13px sans-serif';
    await sheet.setContent(`<body style="${style}">${this.#figures.join('')}`);
    await sheet.screenshot({ path, fullPage: true });
    await sheet.close();
  }
}
