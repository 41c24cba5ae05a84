// The whole gallery: `npm run gallery`. It writes contact sheets and lists of faults to `test-results/gallery`.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect } from '@playwright/test';
import { ContactSheet } from './ContactSheet.ts';
import type { Screen } from './GalleryHost.ts';
import { faultLines, LANGUAGES, picturesOf, SIZES, SUBJECTS } from './GalleryHost.ts';
import { test } from './galleryTest.ts';
import { PICTURE_EXAMPLES } from '../../../src/tooling/testing/pictureExamples.ts';
import { nameOf } from './visitPlaces.ts';

const RESULTS = fileURLToPath(new URL('../../../test-results/gallery/', import.meta.url));

const ONLY = new RegExp(process.env['KUBARIUM_SCREENS'] ?? '');

const SCREENS: readonly Screen[] = (['page', 'present'] as const)
  .flatMap((place) =>
    LANGUAGES.flatMap((language) => SIZES.map((size) => ({ place, size, language }))),
  )
  .filter(({ size, language, place }) => `${size} ${language} ${place}`.match(ONLY));

for (const subject of SUBJECTS) {
  test(`gallery ${subject}`, async ({ browser, host }) => {
    mkdirSync(RESULTS, { recursive: true });
    let faults = 0;
    for (const example of await host.list(subject)) {
      for await (const run of host.runs(subject, example)) {
        const sheet = new ContactSheet(run.page);
        const lines: string[] = [];
        let count = 0;
        for await (const picture of picturesOf(run, SCREENS)) {
          const { size, language, place, step } = picture;
          lines.push(...faultLines(run, picture));
          // A screenshot costs more than a measurement, so screens and steps take turns.
          const turn = SIZES.indexOf(size) + (place === 'page' ? 0 : SIZES.length + 1);
          if (step === turn % run.steps && language === LANGUAGES[turn % LANGUAGES.length]) {
            await sheet.add(`${step + 1} ${size} ${place}`, picture.faults.length > 0);
          }
          count++;
        }
        const file = join(RESULTS, run.name.replaceAll(' ', '-'));
        await sheet.save(browser, `${file}.png`);
        writeFileSync(`${file}.txt`, lines.join('\n'));
        console.log(`${run.name}: ${count} pictures, ${lines.length} faults`);
        faults += lines.length;
      }
    }
    expect(faults).toBe(0);
  });
}

const misplaced: string[] = [];

for (const [index, example] of PICTURE_EXAMPLES.entries()) {
  const name = `${index}-${nameOf(example)}`;
  test(`places of ${name}`, async ({ browser, host }) => {
    test.setTimeout(120_000);
    mkdirSync(RESULTS, { recursive: true });
    const page = await host.newPage();
    const sheet = new ContactSheet(page);
    const lines: string[] = [];
    for await (const { place, faults } of host.visits(page, example, ONLY)) {
      lines.push(...faults.map((fault) => `${place} | ${fault}`));
      await sheet.add(place, faults.length > 0);
    }
    const file = join(RESULTS, `places-${name}`);
    await sheet.save(browser, `${file}.png`);
    writeFileSync(`${file}.txt`, lines.join('\n'));
    console.log(`places of ${name}: ${lines.length} faults`);
    // A failed test restarts the browser, so the faults are judged together at the end.
    misplaced.push(...lines.map((line) => `${name} | ${line}`));
  });
}

for (const lecture of ['core-concepts', 'running-apps'])
  test(`places of the slides of ${lecture}`, async ({ host }) => {
    const page = await host.newPage();
    for await (const { id, faults } of host.slides(page, lecture))
      misplaced.push(...faults.map((fault) => `${lecture} ${id} | ${fault}`));
  });

test('places of all pictures have no fault', () => expect(misplaced).toEqual([]));
