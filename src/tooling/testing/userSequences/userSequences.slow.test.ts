import i18next from 'i18next';
import { afterAll, expect, it, vi } from 'vitest';
import { pageClock } from '../../../app/base/kit/pageClock.ts';
import { session } from '../../../app/base/session/session.ts';
import { useFrameNeeds } from '../../../app/base/stores/everyFrame.ts';
import { useTime } from '../../../app/base/stores/timeStore.ts';
import { choiceOf, NO_EDITS } from '../../../app/panels/share/Choice.ts';
import { historyOf } from '../../../app/panels/share/history.ts';
import { filesOfMoment, makeShare, recordMoment } from '../../../app/panels/share/makeShare.ts';
import { openShared } from '../../../app/panels/share/openShared.ts';
import { useShare } from '../../../app/panels/share/shareStore.ts';
import appLoad from '../../../app/views/application/load/appLoad.en.json';
import { flowsOf } from '../../../app/views/application/load/flows.ts';
import { loadBeat } from '../../../app/views/application/load/loadBeat.ts';
import { connectSession } from '../connectSession.ts';
import { HandClock } from '../HandClock.ts';
import { LessonWorld } from '../LessonWorld.ts';
import { sweep } from '../sweep.ts';
import { checkClaims } from './claims.ts';
import { Visitor } from './Visitor.ts';

vi.mock('../../../app/panels/keep/setAside.ts', () => ({ setClusterAside: () => vi.fn() }));
vi.mock('../../../app/base/link/writeUrl.ts');
vi.stubGlobal('window', { location: new URL('http://127.0.0.1/') });
vi.stubGlobal('document', { documentElement: { lang: 'en' } });
pageClock.inject(new HandClock());

/** `KUBARIUM_SEQUENCES=1-3000` chooses the seeds, and prints how often each claim was checked. */
const CHOSEN = process.env['KUBARIUM_SEQUENCES'];
const [FIRST = 1, LAST = FIRST] = (CHOSEN ?? '1-100').split('-').map(Number);
const RANGE = Array.from({ length: LAST - FIRST + 1 }, (_, i) => FIRST + i);
/** A read during the replay, a Pod that fits nowhere, userspace on a node port, and a dead node under load. */
const SAMPLE = [3, 38, 61, 70];
/** A hop that fails all calls, an endpoint that outlasts its Pod, a load balancer's other node, and unchanged rules after a reload. */
const RARE = [200, 204, 552, 964];
const SEEDS = CHOSEN ? RANGE : [...sweep(RANGE, SAMPLE), ...RARE];
const ACTIONS = 7;

const world = new LessonWorld();
const { sent } = connectSession(world);
const texts = i18next.createInstance();
await texts.init({ lng: 'en', resources: { en: { appLoad } }, keySeparator: false });

// An Apply that waits for a webhook follows the page's clock, which no frame moves here.
useFrameNeeds.subscribe((count, was) => void (count > was && runPageClock()));
async function runPageClock(): Promise<void> {
  await world.advance(5);
  useTime.setState({ now: world.now });
  useTime.setState({ now: 0 });
}

const checked: Record<string, number> = {};
const count = (claim: string): void => void (checked[claim] = (checked[claim] ?? 0) + 1);
afterAll(() => {
  if (CHOSEN) return void process.stdout.write(`${JSON.stringify(checked)}\n`);
  // A sentence that is reworded would no longer be recognized as a claim.
  expect(Object.keys(checked)).toEqual(
    expect.arrayContaining(['mode', 'noCpu', 'poweredOff', 'allFail', 'allFailAtHop']),
  );
});

/** Returns the problems, and the caption of the load. */
async function sentences(): Promise<readonly string[]> {
  const problems = await session.order({ ask: 'problems' });
  const { facts } = await session.order({ ask: 'application', open: [] });
  const answer = await session.order({ ask: 'load' });
  const beat = loadBeat(answer.load, flowsOf(answer, facts!), undefined);
  const caption = beat ? [texts.t(beat.caption, { ...beat.params })] : [];
  return [...problems.map(({ says }) => says.en), ...caption];
}

async function falseClaims({ reloadedAt }: Visitor): Promise<readonly string[]> {
  return (await sentences()).filter((sentence) => {
    const claims = checkClaims(world.cluster, sentence, reloadedAt);
    for (const { claim } of claims) count(claim);
    return claims.some(({ holds }) => !holds);
  });
}

/** Returns the code that the Share dialog offers without being asked anything. */
async function share(): Promise<string | undefined> {
  const moment = await recordMoment();
  const history = historyOf(moment.commands);
  return (await makeShare(moment, choiceOf(filesOfMoment(history), history, NO_EDITS)))?.code;
}

/** Opens a code, and returns what the page says of its replay. An impatient recipient reads meanwhile. */
async function replay(code: string, isImpatient: boolean): Promise<string> {
  const ended = new Promise<string>((resolve) => {
    const stop = useShare.subscribe(({ state }) => {
      if (state.is === 'repeating') return;
      stop();
      resolve(state.is);
    });
  });
  const reads: Promise<unknown>[] = [];
  if (isImpatient)
    world.afterNextSlice(() =>
      reads.push(sentences(), session.call({ method: 'GET', path: '/api/v1/pods' })),
    );
  await openShared(code, 'run.kubarium');
  await Promise.all([ended, ...reads]);
  return ended;
}

it.each(SEEDS)('says only what is true, and replays to the same hash: seed %i', async (seed) => {
  const visitor = new Visitor(world, seed);
  const done = (): string => visitor.log.join(' ');
  sent.length = 0;
  await visitor.arrive();
  for (let i = 0; i < ACTIONS; i++) {
    await visitor.act();
    await visitor.wait();
    expect.soft(await falseClaims(visitor), done()).toEqual([]);
  }
  for (const [chosen, drawn] of visitor.modes) {
    count('mode');
    expect.soft(drawn, `the drawn mode after ${done()}`).toBe(chosen);
  }
  const code = await share();
  expect(code, `the link after ${done()}`).toBeDefined();
  expect(await replay(code!, seed % 3 === 0), `the replay after ${done()}`).toBe('same');
});
