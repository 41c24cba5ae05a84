import i18next from 'i18next';
import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { TimeExample } from '../../../../../tooling/testing/time/TimeExample.ts';
import { TIME_EXAMPLES } from '../../../../../tooling/testing/time/timeExamples.ts';
import { TimeLab } from '../../../../../tooling/testing/time/TimeLab.ts';
import { apply, manifest, script } from '../../../../../tooling/testing/time/timeManifests.ts';
import { overlaps } from '../../../../base/kit/geometry.ts';
import { layOutPair } from '../runs/layOutPair.ts';
import { playedAt } from '../runs/playback.ts';
import type { Cursor } from './cursor.ts';
import { choiceAt, closeUpAround, cursorAt, moveCursor } from './cursor.ts';
import { recordedEvents, rowEvents } from './events.ts';
import { drawCurve } from './layout/curves.ts';
import { Ink } from './layout/Ink.ts';
import type { TimeLayout } from './layout/layOut.ts';
import { layOut } from './layout/layOut.ts';
import { xOf } from './layout/Plot.ts';
import { drawTraffic } from './layout/traffic.ts';
import en from './timePicture.en.json' with { type: 'json' };
import ko from './timePicture.ko.json' with { type: 'json' };
import type { TimeInput } from './TimePictureProps.ts';

const template = { spec: { restartPolicy: 'Never', containers: [script('work', 'sleep 4')] } };
const EXAMPLES = {
  ...TIME_EXAMPLES,
  batch: {
    subject: 'Job/default/report',
    setup: [],
    steps: [
      apply(
        manifest('batch/v1', 'Job', 'report', {
          spec: { completions: 12, parallelism: 3, template },
        }),
      ),
      { wait: 45 },
    ],
  },
} satisfies Record<string, TimeExample>;
type Name = keyof typeof EXAMPLES;
const NAMES = Object.keys(EXAMPLES) as Name[];

const ROOMS = [
  ['phone', 320, 400, 12],
  ['phone', 390, 520, 12],
  ['laptop', 640, 260, 14],
  ['laptop', 1000, 480, 14],
  ['laptop', 1540, 800, 14],
  ['slide', 1184, 450, 20],
] as const;

const inputs = {} as Record<Name, TimeInput>;

beforeAll(async () => {
  const resources = { en: { timePicture: en }, ko: { timePicture: ko } };
  await i18next.init({ resources, keySeparator: false, interpolation: { escapeValue: false } });
  for (const name of NAMES) {
    const { recording, explanation } = (await TimeLab.after(EXAMPLES[name])).view();
    inputs[name] = {
      recording,
      explanation,
      size: { width: 1000, height: 640 },
      medium: 'laptop',
      choice: {},
    };
  }
});
beforeEach(async () => void (await i18next.changeLanguage('en')));

function partsOf({ panels, backdrop }: TimeLayout) {
  return [
    { ink: backdrop, y: 0 },
    ...panels.flatMap(({ rows, notes, axis, links }) => [...rows, ...notes, axis, links]),
  ];
}

function labelsOf(layout: TimeLayout) {
  const labels = partsOf(layout).flatMap(({ ink, y }) =>
    ink.labels.map((label) => ({ ...label, y: label.y + y })),
  );
  return layout.toggle ? [...labels, layout.toggle] : labels;
}

function faultsOf(layout: TimeLayout, leastType: number): string[] {
  const faults: string[] = [];
  const labels = labelsOf(layout);
  for (const [index, label] of labels.entries()) {
    const { x, y, w, h, text, size } = label;
    if (!(x >= 0 && y >= 0 && x + w <= layout.width && y + h <= layout.height))
      faults.push(`outside: ${text}`);
    if (size < leastType) faults.push(`small: ${text}`);
    for (const other of labels.slice(0, index))
      if (overlaps(label, other, -0.01)) faults.push(`${text} on ${other.text}`);
  }
  const paths = partsOf(layout).flatMap(({ ink }) => [...ink.paths.values()]);
  return [...faults, ...paths.filter((path) => /NaN|Infinity|undefined/.test(path))];
}

const overview = (name: Name) => layOut({ ...inputs[name], choice: { closeUp: 'closed' } });
const rowsOf = (name: Name) => overview(name).panels[0]!.rows;
const textsOf = (layout: TimeLayout) => labelsOf(layout).map(({ text }) => text);

it('folds Pods in a low window if the picture then fits, and keeps its notes', () => {
  const { recording } = inputs.autoscaler;
  const heightOf = (height: number) =>
    layOut({ ...inputs.autoscaler, size: { width: 1310, height }, choice: { closeUp: 'closed' } });
  const isFolded = ({ panels }: TimeLayout) =>
    panels[0]!.rows.some(({ row }) => row.curve && row.pods.length > 1);
  const low = heightOf(299);
  expect(low.height).toBeLessThanOrEqual(299);
  expect(low.unplaced).toEqual([]);
  expect(new Set(low.panels[0]!.rows.flatMap(({ row }) => row.pods))).toEqual(
    new Set(recording.pods),
  );
  expect([heightOf(100), low, heightOf(640)].map(isFolded)).toEqual([false, true, false]);
});

describe.each(NAMES)('%s', (name) => {
  it.each(['en', 'ko'])(
    'has no text that overlaps, is too small or leaves the picture, in %s',
    async (language) => {
      await i18next.changeLanguage(language);
      const plain = inputs[name];
      const long = JSON.parse(
        JSON.stringify(plain).replace(/\b(web|report)\b/g, 'payment-gateway-reconciliation-$1'),
      ) as TimeInput;
      const closeUps = rowsOf(name).map((row) =>
        closeUpAround(plain, row, rowEvents(row.row, row.plot).at(-1)?.at ?? row.plot.from),
      );
      for (const [medium, width, height, leastType] of ROOMS) {
        for (const closeUp of [
          'closed' as const,
          plain.explanation.closeUp,
          ...closeUps.slice(0, 3),
        ]) {
          for (const input of [plain, long]) {
            const layout = layOut({
              ...input,
              medium,
              size: { width, height },
              choice: { closeUp },
            });
            expect(faultsOf(layout, leastType), `${width} px`).toEqual([]);
          }
        }
      }
    },
  );

  it('writes every note on a laptop, and leaves its number on a phone', () => {
    const numbers = inputs[name].explanation.notes.map((_, index) => index + 1);
    const phone = layOut({ ...inputs[name], medium: 'phone', size: { width: 390, height: 500 } });
    expect(layOut(inputs[name]).unplaced).toEqual([]);
    expect(phone.unplaced).toEqual(numbers);
    expect(textsOf(phone)).toEqual(expect.arrayContaining(numbers.map(String)));
  });

  it('has no other Pod between a note and its row', () => {
    for (const [medium, width, height] of ROOMS) {
      const input = { ...inputs[name], medium, size: { width, height } };
      const { rows, notes } = layOut({ ...input, choice: { closeUp: 'closed' } }).panels[0]!;
      for (const { note, y, target } of notes.filter((each) => each.note.anchor.pod)) {
        const between = rows.filter((row) => (row.y - y) * (row.y - target.y) < 0);
        const others = between.filter(
          ({ row: { pods } }) =>
            pods.length > 0 && pods.every(({ uid }) => uid !== note.anchor.pod),
        );
        expect(
          others.map(({ row }) => row.names[0]),
          `${note.kind}, ${width} px`,
        ).toEqual([]);
      }
    }
  });

  it.each([
    [1184, 400],
    [720, 400],
    [1184, 260],
  ])('says less on a slide of %i × %i, and keeps its type and its Pods', (width, height) => {
    const input = { ...inputs[name], medium: 'slide', size: { width, height } } as const;
    const layout = layOut({ ...input, choice: { closeUp: 'closed' } });
    expect(layout.scale).toBe(1);
    expect(layout.height).toBeLessThanOrEqual(height);
    expect(faultsOf(layout, 20)).toEqual([]);
    expect(new Set(layout.panels[0]!.rows.flatMap(({ row }) => row.pods))).toEqual(
      new Set(input.recording.pods),
    );
  });

  it('keeps its main note on a whole slide, and the type of its close-up', () => {
    const input = { ...inputs[name], medium: 'slide', size: { width: 1184, height: 400 } } as const;
    const { numbered } = layOut({ ...input, choice: { closeUp: 'closed' } });
    expect(numbered.map(({ kind }) => kind)).toEqual(
      expect.arrayContaining(input.explanation.ranking.slice(0, 1)),
    );
    expect(layOut(input).scale).toBe(1);
  });

  it('counts every failed request', () => {
    const { pods, services } = inputs[name].recording;
    const counts = rowsOf(name)
      .flatMap(({ ink }) => ink.labels)
      .map(({ text }) => /^(\d+) (failed|reached)/.exec(text.replace('\u202f', ''))?.[1] ?? 0);
    expect(counts.reduce<number>((sum, count) => sum + Number(count), 0)).toBe(
      [...pods, ...services].reduce((sum, { requests }) => sum + requests.failed, 0),
    );
  });
});

describe('rows', () => {
  it.each([
    ['deploy', []],
    ['startup', ['startup', 'liveness']],

    ['throttled', ['cpu']],
    ['oomKilled', ['memory']],
    ['evicted', ['node', 'memory']],
    ['configMap', ['variable', 'subPath', 'file']],
    ['cronJob', ['schedule']],
  ] as const)('%s has the lanes %j', (name, kinds) => {
    expect([...new Set(rowsOf(name).flatMap(({ row }) => row.lane?.kind ?? []))]).toEqual(kinds);
  });

  it('gives each of several containers a row, in the order in which they start', () => {
    const rows = rowsOf('initAndSidecar').filter(({ row }) => row.lane?.kind === 'container');
    expect(rows.map(({ row }) => row.role)).toEqual(['init', 'sidecar', 'init', '']);
  });

  it('opens a lane that was asked for, and still has only three', () => {
    const { rows } = layOut({ ...inputs.secret, choice: { lanes: [{ kind: 'memory' }] } })
      .panels[0]!;
    const kinds = rows.flatMap(({ row }) => row.lane?.kind ?? []);
    expect([kinds[0], kinds.length]).toEqual(['memory', 3]);
  });

  it('hatches outdated values, and repeats their lanes for the replacement', () => {
    const lanes = rowsOf('configMap').filter(({ row }) => row.lane);
    expect(lanes.map(({ ink }) => ink.paths.has('stale'))).toEqual([
      true,
      true,
      true,
      false,
      false,
      false,
    ]);
    expect(textsOf(overview('secret'))).toContain('still old');
    expect(JSON.stringify(recordedEvents(inputs.secret.recording))).not.toContain('hunter2');
  });

  it('folds nine Pods but not eight, and loses none', () => {
    const { recording } = inputs.manyPods;
    for (const count of [8, 9, recording.pods.length]) {
      const { panels } = layOut({
        ...inputs.manyPods,
        recording: { ...recording, pods: recording.pods.slice(0, count) },
      });
      const rows = panels[0]!.rows.map(({ row }) => row).filter(({ lane }) => !lane);
      expect(rows.flatMap(({ pods }) => pods)).toHaveLength(count);
      expect(rows.some(({ curve }) => curve)).toBe(count > 8);
      expect(rows.filter(({ curve }) => !curve).length).toBeLessThanOrEqual(count > 8 ? 3 : 8);
    }
  });

  it('does not say that finished work is running', () => {
    expect(textsOf(overview('batch')).join()).toMatch(/\bran\b/);
    expect(textsOf(overview('batch'))).not.toContain('running');
  });

  it('draws the CPU limit and the demand to one scale', () => {
    const { row, plot } = rowsOf('throttled').find((each) => each.row.curve)!;
    const curve = row.curve!;
    const limit = curve.levels.find(({ isLimit }) => isLimit)!.value;
    const ink = new Ink();
    drawCurve(ink, plot, { ...curve, wanted: curve.at.map(() => 10 * limit) });
    const y = Number(/ (\S+?)H/.exec(ink.paths.get('line')!)![1]);
    expect((ink.bottom - y) / (ink.bottom - ink.top)).toBeCloseTo(0.1);
  });

  it('labels a low peak at its curve, where it cannot be mistaken for the limit', () => {
    const { row, plot } = rowsOf('throttled').find((each) => each.row.curve)!;
    const ink = new Ink();
    drawCurve(ink, plot, {
      ...row.curve!,
      at: [plot.from, plot.until],
      values: [100, 100],
      wanted: [],
      capped: [],
      levels: [{ value: 400, label: 'limit', isLimit: true }],
    })();
    expect(ink.labels.find(({ text }) => text === 'up to 100m')!.y).toBeGreaterThan(ink.top);
  });

  it('shortens or backs a count that its curve would cross', () => {
    const { row, plot } = rowsOf('manyPods').find((each) => each.row.curve && !each.row.lane)!;
    const drawn = [200, 35, 12].map((pixels) => {
      const drop = plot.from + (pixels * (plot.until - plot.from)) / (plot.right - plot.left);
      const ink = new Ink();
      drawCurve(ink, plot, {
        ...row.curve!,
        at: [plot.from, drop],
        values: [2, 0],
        wanted: [],
        top: 2,
      })();
      return [ink.labels[0]!.text, ink.paths.has('plate')];
    });
    expect(drawn).toEqual([
      ['2 ready', false],
      ['2', false],
      ['2 ready', true],
    ]);
  });

  it('draws a request that waited for a new Pod where that Pod responded', () => {
    const { row, plot } = rowsOf('deploy').find((each) => each.row.role === 'new')!;
    const { requests, rules } = row.pods[0]!;
    const end = rules[0]!.from + 1000;
    const waited = { ...requests, at: [plot.from], took: [end - plot.from], result: [200] };
    const ink = new Ink();
    drawTraffic(ink, plot, { ...row, requests: [waited] });
    expect(Number.parseFloat(ink.paths.get('dot')!.slice(1))).toBeCloseTo(xOf(plot, end), -0.5);
  });

  it('draws no check mark for a container that finishes and is restarted', async () => {
    const lab = new TimeLab('Pod/default/ubuntu');
    await lab.take({ run: 'kubectl run ubuntu --image=ubuntu:24.04' }, { wait: 40 });
    const [row] = layOut({ ...inputs.deploy, ...lab.view() }).panels[0]!.rows;
    expect(row!.row.moments!.length).toBeGreaterThan(2);
    expect(row!.ink.paths.has('pass')).toBe(false);
    expect(row!.ink.paths.has('stuck')).toBe(true);
  });

  it('draws the connection of requests only if they share it', () => {
    const connected = (name: Name) => rowsOf(name).filter(({ ink }) => ink.paths.has('connection'));
    expect(connected('deploy')).toEqual([]);
    expect(connected('keepAlive')[0]!.ink.labels[0]!.text).toMatch(/share \d+ open connection/);
  });

  it('lets the finished Pods of a Job share rows', () => {
    expect(rowsOf('batch')).toHaveLength(3);
    expect(rowsOf('batch').flatMap(({ row }) => row.moments!.map(({ look }) => look))).toEqual(
      Array(12).fill('done'),
    );
  });
});

describe('the close-up', () => {
  it('shows the outdated rules and each failure, and replaces the overview on a slide', () => {
    const { rows } = layOut(inputs.deploy).panels[1]!;
    expect(rows.map(({ row }) => row.lane?.kind)).toEqual(['endpoint', 'rules', undefined]);
    expect(rows[1]!.ink.paths.has('stale')).toBe(true);
    expect(rows[2]!.ink.signs).toHaveLength(rows[2]!.row.pods[0]!.requests.failed);
    expect(
      layOut({ ...inputs.deploy, medium: 'slide' }).panels.map(({ plot }) => plot.isCloseUp),
    ).toEqual([true]);
  });

  it.each([ROOMS[0], ROOMS[5]])(
    'says on a %s that it shows a part of the failures',
    (medium, width, height) => {
      const choice = { closeUp: inputs.deploy.explanation.closeUp };
      const layout = layOut({ ...inputs.deploy, medium, size: { width, height }, choice });
      expect(textsOf(layout)[0]).toMatch(/1 of 6 Pods, .*\d+ of .*\d+ fail/);
    },
  );

  it('follows the arrow keys to another Pod', () => {
    const closeUp = inputs.deploy.explanation.closeUp!;
    const input = { ...inputs.deploy, choice: { pod: closeUp.pod, closeUp } };
    const layout = layOut(input);
    let cursor: Cursor | undefined;
    for (const row of layout.panels[0]!.rows) {
      cursor = moveCursor(layout, cursor, 'down')!;
      const pod = row.row.pods[0]!.uid;
      expect(choiceAt(input, row, cursor, false)).toMatchObject({ pod, closeUp: { pod } });
    }
  });

  it('moves to the mark that is clicked', () => {
    const row = rowsOf('sigkill')[1]!;
    const { at } = row.row.moments![0]!;
    const { event } = cursorAt(row, xOf(row.plot, at) - 2);
    const closeUp = closeUpAround(inputs.sigkill, row, event!.at);
    const { rows } = layOut({ ...inputs.sigkill, choice: { closeUp } }).panels[1]!;
    expect(rows.find((each) => each.row.id === row.row.id)!.ink.paths.has('kill')).toBe(true);
  });
});

it('the arrow keys visit the events of a row in order, and stop at the edges', () => {
  const layout = overview('sigkill');
  let cursor: Cursor | undefined;
  const press = (key: Parameters<typeof moveCursor>[2]) =>
    Array.from({ length: 20 }, () => (cursor = moveCursor(layout, cursor, key)!));
  expect(
    press('right')
      .map(({ event }) => event!.text)
      .join(),
  ).toMatch(/^ready.*deletion begins.*SIGTERM.*SIGKILL.*gone$/);
  expect(press('left').at(-1)!.event!.text).toBe('ready');
  const ids = layout.panels[0]!.rows.map(({ row }) => row.id);
  expect([...new Set(press('down').map(({ id }) => id))]).toEqual(ids.slice(1));
  expect(press('up').at(-1)!.id).toBe(ids[0]);
});

describe('two runs', () => {
  const pairOf = (names: readonly Name[], room: Partial<TimeInput> = {}) =>
    names.map((name) => ({ ...inputs[name], isCompared: true, ...room }));
  const FIX = ['deploy', 'preStop'] as const;

  it.each(['en', 'ko'])(
    'have no text that overlaps or leaves the picture, in %s',
    async (language) => {
      await i18next.changeLanguage(language);
      for (const names of [
        FIX,
        ['liveness', 'startup'] as const,
        ...NAMES.map((name) => [name, name]),
      ])
        for (const [medium, width, height, leastType] of ROOMS) {
          const layout = layOutPair(pairOf(names, { medium, size: { width, height } }));
          const least = medium === 'laptop' && height < 600 ? 12 : leastType;
          expect.soft(faultsOf(layout, least), `${names[0]} at ${width} px`).toEqual([]);
        }
    },
  );

  it('fit a laptop with four rows each, one axis, and notes that are numbered across both', () => {
    const { panels, height, numbered, unplaced } = layOutPair(
      pairOf(FIX, { size: { width: 980, height: 600 } }),
    );
    expect(height).toBeLessThanOrEqual(600);
    expect(unplaced).toEqual([]);
    const places = panels.map(({ plot }, run) =>
      [0, 3e6].map((offset) => xOf(plot, inputs[FIX[run]!].recording.zero + offset)),
    );
    expect(places[0]).toEqual(places[1]);
    expect(panels.map(({ axis }) => axis.ink.paths.has('axis'))).toEqual([false, true]);
    expect(
      panels.flatMap(({ notes }) => notes.map(({ ink }) => Number(ink.labels[0]!.text))),
    ).toEqual(numbered.map((_, index) => index + 1));
    for (const { rows } of layOutPair(pairOf(['manyPods', 'deploy'])).panels)
      expect(rows.filter(({ row }) => !row.lane && row.pods.length > 0).length).toBeLessThan(5);
  });

  it('keep their Pods apart in a low window, with less spacing and then smaller type', () => {
    const rowCounts = ({ panels }: TimeLayout) => panels.map(({ rows }) => rows.length).join();
    const layOutIn = (height: number) => layOutPair(pairOf(FIX, { size: { width: 885, height } }));
    const apart = rowCounts(layOutIn(700));
    const types = [];
    for (let height = 500; rowCounts(layOutIn(height)) === apart && height > 300; height -= 10) {
      const low = layOutIn(height);
      expect(low.height).toBeLessThanOrEqual(height);
      expect(faultsOf(low, 12)).toEqual([]);
      types.push(low.type);
    }
    expect([types[0], types.at(-1)]).toEqual([14, 12]);
  });

  it('fit a low slide by leaving out the Pods that say the least', () => {
    const { height, scale, panels } = layOutPair(
      pairOf(FIX, { medium: 'slide', size: { width: 1184, height: 370 } }),
    );
    expect(scale).toBe(1);
    expect(height).toBeLessThanOrEqual(370);
    for (const { notes, axis } of panels) expect(notes[0]!.target).not.toBe(axis);
  });

  it.each([200, 370, 440, 514])(
    'keep every Pod in %i px, and on a slide every revision',
    (height) => {
      for (const [medium, field] of [
        ['laptop', 'uid'],
        ['slide', 'revision'],
      ] as const) {
        const pair = pairOf(FIX, { medium, size: { width: 800, height } });
        for (const [run, { rows }] of layOutPair(pair).panels.entries()) {
          const pods = rows.flatMap(({ row }) => row.pods);
          expect(new Set(pods.map((pod) => pod[field]))).toEqual(
            new Set(pair[run]!.recording.pods.map((pod) => pod[field])),
          );
          expect(pods.map(({ isOld }) => (isOld ? 'old' : 'new')).join()).not.toContain('new,old');
        }
      }
    },
  );

  it('both fold their Pods if one has to', () => {
    const [before, after] = pairOf(['deploy', 'deploy']);
    const recording = { ...before!.recording, pods: before!.recording.pods.slice(0, 4) };
    for (const { rows } of layOutPair([{ ...before!, recording }, after]).panels)
      expect(rows.some(({ row }) => row.curve)).toBe(true);
  });

  it('draw a run only as far as it has been computed', () => {
    const [before, after] = pairOf(['deploy', 'deploy']);
    const until = after!.recording.zero + 2e6;
    const { panels } = layOutPair([
      before,
      { ...after!, recording: { ...after!.recording, until, isStill: false } },
    ]);
    expect(panels[1]!.plot.right).toBe(Math.ceil(xOf(panels[0]!.plot, until)));
    expect(layOutPair([before, undefined]).panels[1]!.rows).toEqual([]);
  });

  it('let the arrow keys pass from Before to After, even if their Pods are the same', () => {
    const layout = layOutPair(pairOf(['deploy', 'deploy']));
    let cursor: Cursor | undefined;
    for (const { row, plot } of layout.panels.flatMap(({ rows }) => rows)) {
      cursor = moveCursor(layout, cursor, 'down');
      expect(cursor).toMatchObject({ id: row.id, run: plot.run });
    }
  });

  it('play one after the other, and pause at each note', () => {
    const layout = layOutPair(pairOf(FIX));
    const frames = Array.from({ length: 30 }, (_, second) => playedAt(layout, second * 1000));
    const pauses = frames.filter(
      (frame, index) => frame && frame.until.join() === frames[index + 1]?.until.join(),
    );
    expect([...new Set(pauses.map((frame) => frame!.note))]).toEqual(layout.numbered);
    expect(frames.at(-1)).toBeUndefined();
  });
});
