import { boot, BOOT } from './boot.ts';
import { BRING_UPS, bringUp } from './bringUp.ts';
import { bringUpRounds } from './bringUpRound.ts';
import { day } from './day.ts';
import { diagnosisVisits } from './diagnosisVisits.ts';
import { FRAME_BYTES, frameBytes } from './frameBytes.ts';
import { keyframe, KEYFRAME } from './keyframe.ts';
import { firstPacket } from './firstPacket.ts';
import { latencyChart } from './latencyChart.ts';
import { proxySync } from './proxySync.ts';
import { schedulePaths, SCHEDULE_PATHS } from './schedulePaths.ts';
import {
  scheduleGrowth,
  SCHEDULE_GROWTH,
  scheduleThroughput,
  SCHEDULE_THROUGHPUTS,
} from './scheduleThroughput.ts';
import { SIZE, size } from './size.ts';
import { steady, STEADY } from './steady.ts';
import { whyTable, WHY_TABLES } from './whyTable.ts';
import { scale, SCALES } from './scale.ts';
import { policyGrowth } from './policyGrowth.ts';
import { requestCost } from './requestCost.ts';

type Bench = (id: string) => void | Promise<void>;

/** Loads late, so that the terminal is not on the heap of the other measurements. */
const gatewayRoutes: Bench = async (id) => (await import('./gatewayRoutes.ts')).gatewayRoutes(id);
const loadCost: Bench = async (id) => (await import('./loadCost.ts')).loadCost(id);
const loadMemory: Bench = async (id) => (await import('./loadCost.ts')).loadMemory(id);
const overTime: Bench = async (id) => (await import('./overTime.ts')).overTimeCost(id);
const overview: Bench = async (id) => (await import('./overview.ts')).overviewCost(id);

const BENCHES: readonly (readonly [string, Bench])[] = [
  ...BRING_UPS.map((id) => [id, bringUp] as const),
  ['proxy-sync', proxySync],
  ...BOOT.map((id) => [id, boot] as const),
  ...FRAME_BYTES.map((id) => [id, frameBytes] as const),
  ...STEADY.slice(0, 3).map((id) => [id, steady] as const),
  ...KEYFRAME.map((id) => [id, keyframe] as const),
  ['request', requestCost],
  ['first-packet', firstPacket],
  ...SIZE.map((id) => [id, size] as const),
  ...SCHEDULE_THROUGHPUTS.map((id) => [id, scheduleThroughput] as const),
  ...SCHEDULE_GROWTH.map((id) => [id, scheduleGrowth] as const),
  ...SCHEDULE_PATHS.map((id) => [id, schedulePaths] as const),
  ...WHY_TABLES.map((id) => [id, whyTable] as const),
  ['diagnosis', diagnosisVisits],
  ['policy-growth', policyGrowth],
  ...STEADY.slice(3).map((id) => [id, steady] as const),
  ['gateway-routes', gatewayRoutes],
  ['over-time', overTime],
  ['overview', overview],
  ['load-cost', loadCost],
  ['load-memory', loadMemory],
];

/** Loads late, so that its libraries are not on the heap of the other measurements. */
const serve: Bench = async (id) => (await import('./serve.ts')).serve(id);

/** Benchmarks that run only when named. */
const EXTRA: readonly (readonly [string, Bench])[] = [
  ['latency-chart', latencyChart],
  ['day', day],
  ...SCALES.map((id) => [id, scale] as const),
  ['serve', serve],
  ['serve-memory', serve],
];

/** Prints one JSON line per figure: all, or those named. */
async function main(asked: readonly string[]): Promise<void> {
  const all = asked.length === 0 ? BENCHES : [...BENCHES, ...EXTRA];
  for (const [id, bench] of all) {
    if (asked.length === 0 || asked.includes(id)) await bench(id);
  }
}

const [asked, ...more] = process.argv.slice(2);
if (asked === 'bringup-round') bringUpRounds(more);
else if (asked === 'request-of') await requestCost('request', more[0]);
else await main(process.argv.slice(2));
