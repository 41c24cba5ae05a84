import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { watchErrors } from '../fixtures/guardedTest.ts';
import { builtFile, StaticHost } from '../fixtures/StaticHost.ts';
import { test as base } from '../fixtures/warmTest.ts';
import { GalleryHost } from './GalleryHost.ts';

const BUILD = fileURLToPath(new URL('../../../dist/gallery/', import.meta.url));

/** Runs in the page, before its scripts. */
function preparePage(): void {
  if (location.protocol === 'about:') return;
  localStorage.setItem('kubarium.reading', '{"speed":"none"}');
  // The page then loads code only when it needs it.
  window.requestIdleCallback = () => 0;
}

/** A guarded test with the gallery's build. */
export const test = base.extend<{ host: GalleryHost }, { address: string }>({
  address: [
    async ({ browserName: _ }, use) => {
      const server = new StaticHost({ isCached: true });
      server.read = (name) =>
        existsSync(join(BUILD, name)) ? readFileSync(join(BUILD, name)) : builtFile(name);
      await use(await server.start());
      server.stop();
    },
    { scope: 'worker' },
  ],
  host: ({ address, profile, tabOptions, guard }, use) =>
    use(
      new GalleryHost(address, async () => {
        const page = await profile.openTab({
          ...tabOptions,
          baseURL: address,
          storageState: { cookies: [], origins: [] },
          reducedMotion: 'reduce',
          viewport: { width: 1440, height: 900 },
        });
        await watchErrors(page.context(), guard);
        await page.addInitScript(preparePage);
        return page;
      }),
    ),
});
