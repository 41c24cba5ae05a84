import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect } from '@playwright/test';
import { PICTURE_EXAMPLES } from '../../../src/tooling/testing/pictureExamples.ts';
import { sweep } from '../../../src/tooling/testing/sweep.ts';
import type { FaultKind } from './Gallery.ts';
import type { Screen } from './GalleryHost.ts';
import { faultLines, picturesOf, SUBJECTS } from './GalleryHost.ts';
import { test } from './galleryTest.ts';
import { expectSurvival } from './expectSurvival.ts';
import { nameOf } from './visitPlaces.ts';

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));
const BUILD = ['node_modules/vite/bin/vite.js', 'build', '-c', 'e2e/tests/gallery/vite.config.ts'];

test.beforeAll(() => {
  const flags = ['--mode', 'built-worker', '--logLevel', 'error'];
  execFileSync(process.execPath, [...BUILD, ...flags], { cwd: ROOT });
});

const label = (style: string, text = 'A planted label'): string =>
  `<div style="position: absolute; top: 0; left: 0; font-size: 20px; white-space: nowrap; ${style}">${text}</div>`;

const drawing = (content: string): string =>
  `<svg width="300" height="40" viewBox="0 0 600 80" style="overflow: hidden; position: absolute; top: 0; left: 0">${content}</svg>`;

/** Markup that is added to a flawless picture, and the one kind of fault that it causes. */
const PLANTED: readonly (readonly [FaultKind, string, string])[] = [
  ['clipped', 'a narrow box', label('width: 60px; overflow: hidden')],
  ['clipped', 'a low box', label('height: 14px; overflow: hidden')],
  [
    'clipped',
    'an ellipsis without a tooltip',
    label('width: 60px; overflow: hidden; text-overflow: ellipsis'),
  ],
  [
    'clipped',
    'the edge of a drawing',
    drawing('<text x="520" y="40" font-size="40">A planted label</text>'),
  ],
  [
    'clipped',
    'a card on its start',
    label('') + label('width: 30px; height: 30px; background: white', ''),
  ],
  [
    'clipped',
    'a shape that is too narrow',
    drawing(
      '<rect x="60" width="180" height="60" fill="white" stroke="black"/><text y="40" font-size="40">A planted label</text>',
    ),
  ],
  ['overlap', 'two labels', label('') + label('left: 50px; top: 6px')],
  [
    'outside',
    'a button left of the screen',
    '<button style="position: fixed; left: -20px; top: 300px; width: 40px; height: 40px"></button>',
  ],
  ['tiny', 'a small font', label('font-size: 10.5px')],
  ['tiny', 'a transform', label('transform: scale(0.5)')],
  ['tiny', 'a scaled ancestor', label('scale: 0.5', '<b>A planted label</b>')],
  ['tiny', 'a view box', drawing('<text y="40" font-size="20">A planted label</text>')],
];

test('the gallery finds each planted fault, and none without them', async ({ host }) => {
  const { page } = await host.open('write', { variant: 'majority', scenario: 'default' });
  await page.evaluate(() => window.gallery.show(0));
  const kinds = async () => [
    ...new Set((await page.evaluate(() => window.gallery.measure())).map(({ kind }) => kind)),
  ];
  expect(await kinds()).toEqual([]);
  const plot = await page.evaluateHandle(() =>
    document.querySelector('.scene-cover')!.appendChild(document.createElement('div')),
  );
  for (const [kind, cause, markup] of PLANTED) {
    await plot.evaluate((element, html) => void (element.innerHTML = html), markup);
    expect.soft(await kinds(), cause).toEqual([kind]);
  }
  await plot.evaluate((element) => element.remove());
  // The page would restore a picture that was removed, as it does after a translation.
  const planted = await page.locator('.scene-box').evaluateHandle((box) => {
    for (const child of box.children) (child as HTMLElement).style.display = 'none';
    return box.appendChild(document.createElement('div'));
  });
  // A picture may be narrow or low, but not both.
  for (const [width, height, expected] of [
    [68, 72, []],
    [72, 68, []],
    [68, 68, ['empty']],
  ] as const) {
    const style = `width: ${width}%; height: ${height}%; background: gray`;
    await planted.evaluate((element, text) => void (element.style.cssText = text), style);
    expect(await kinds(), style).toEqual(expected);
  }
});

const LAPTOP: Screen = { size: '1366x768', language: 'en', place: 'page' };
const HALL: Screen = { size: '1920x1080', language: 'ko', place: 'present' };
const PHONE: Screen = { size: '390x844', language: 'ko', place: 'page' };

/** The examples of the sample, and their screens. `npm run gallery` measures all. */
const SAMPLE: readonly (readonly [
  subject: string,
  variant: string,
  scenario: string,
  ...Screen[],
])[] = [
  ['election', 'powerOff', 'default', LAPTOP, HALL, PHONE],
  ['even', 'four', 'default', LAPTOP, HALL, PHONE],
  ['schedule', 'three', 'default', LAPTOP, HALL, PHONE],
  ['lease', 'powerOff', 'default', LAPTOP, HALL, PHONE],
  ['write', 'majority', 'default', LAPTOP, HALL, PHONE],
  ['gates', 'invalid', 'small', LAPTOP, HALL, PHONE],
  ['reconcile', 'replace', 'lesson', LAPTOP, HALL, PHONE],
  ['probe', 'readiness', 'small', LAPTOP, HALL, PHONE],
  ['rollout', 'rolling', 'small', LAPTOP, HALL, PHONE],
  ['request', 'userspace', 'default', LAPTOP, PHONE],
  ['lookup', 'found', 'small', LAPTOP, PHONE],
  ['network', 'blocked', 'default', LAPTOP, PHONE],
  ['application', 'diagram', 'default', LAPTOP, PHONE],
  ['cluster', 'offers', 'default', LAPTOP, { ...HALL, place: 'page' }, PHONE],
  ['application', 'imageMixed', 'default', LAPTOP, PHONE],
  ['application', 'pod', 'default', LAPTOP, PHONE],
  ['traffic', 'iptables', 'default', LAPTOP, HALL, PHONE],
  ['service', 'ingressPort', 'default', LAPTOP, HALL, PHONE],
  ['time', 'deploy', 'lesson', LAPTOP, HALL, PHONE],
  ['time', 'liveness', 'lesson', LAPTOP, PHONE],
  ['time', 'initAndSidecar', 'lesson', LAPTOP],
  ['time', 'oomKilled', 'lesson', PHONE],
  ['time', 'configMap', 'lesson', LAPTOP, PHONE],
  ['time', 'autoscaler', 'lesson', LAPTOP],
  ['time', 'job', 'lesson', PHONE],
  ['time', 'nodeDies', 'lesson', LAPTOP],
];

for (const [index, [subject, variant, scenario, ...allScreens]] of SAMPLE.entries()) {
  const screens = sweep(allScreens, [allScreens[index % allScreens.length]!]);
  const tag = SAMPLE.findIndex(([first]) => first === subject) === index ? [] : '@release';
  test(`the pictures of ${subject} ${variant} fit their frames`, { tag }, async ({ host }) => {
    const run = await host.open(subject, { variant, scenario });
    const faults: string[] = [];
    for await (const picture of picturesOf(run, screens)) faults.push(...faultLines(run, picture));
    expect(run.steps).toBeGreaterThan(0);
    expect(faults).toEqual([]);
  });
}

/** The pictures of the sample that go through every place. `npm run gallery` takes all. */
const PLACED = sweep(
  [/^image/, /^matrix/, /^service-subject/, /^race/, /^cluster-select-focus/, /^time/],
  [/^matrix/],
);

test('a picture has its subject in view and legible labels in every place', async ({ host }) => {
  test.slow();
  const examples = PICTURE_EXAMPLES.filter((one) => PLACED.some((name) => name.test(nameOf(one))));
  expect(examples).toHaveLength(PLACED.length);
  const faults: string[] = [];
  for (const example of examples) {
    // The examples' files share their ids, so one profile would ask which of them to keep.
    const page = await host.newPage();
    for await (const visit of host.visits(page, example))
      faults.push(...visit.faults.map((fault) => `${nameOf(example)} | ${visit.place} | ${fault}`));
  }
  expect(faults).toEqual([]);
});

/** The page shows these scenes only as parts of a view, whose own examples cover them. */
const IN_VIEWS = new Set(['lookup', 'request', 'network', 'rollout']);

const WITH_SCREENS = SUBJECTS.filter((name) => !IN_VIEWS.has(name));

for (const subject of sweep(WITH_SCREENS, ['schedule'])) {
  test(`the screens of ${subject} survive Back, a slide, a link and a reload`, async ({ host }) => {
    test.slow();
    const seen = new Set<string>();
    const examples = await host.list(subject);
    for (const example of sweep(examples, examples.slice(0, 1))) {
      const run = await host.open(subject, example);
      await run.page.evaluate((step) => window.gallery.show(step), Math.min(1, run.steps - 1));
      const screen = await run.page.evaluate(() => window.gallery.screen());
      // Many examples differ only in their cluster, as do all examples of one scene or subview.
      if (!seen.has(JSON.stringify(screen))) await expectSurvival(run);
      seen.add(JSON.stringify(screen));
      if (screen['scene'] || subject === 'time' || subject === 'service') break;
    }
  });
}
