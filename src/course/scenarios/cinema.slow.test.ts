import { beforeAll, beforeEach, expect, it } from 'vitest';
import type { Report } from '../../clients/cli/run/checkManifests.ts';
import { checkManifests } from '../../clients/cli/run/checkManifests.ts';
import { openCluster } from '../../clients/library/openCluster.ts';
import type { Journey } from '../../protocol/journey.ts';
import { parseKey } from '../../protocol/keys.ts';
import { LessonWorld } from '../../tooling/testing/LessonWorld.ts';

const HOST = 'cinema.example.com';

const world = new LessonWorld();
let report: Report;
let running: Uint8Array;

async function browse(path: string): Promise<Journey> {
  const ip = await world.order({ ask: 'outsideIP', host: HOST });
  const command = ['curl', '--resolve', `${HOST}:80:${ip}`, `http://${HOST}${path}`];
  const from = { at: 'outside' } as const;
  const root = await world.order({ ask: 'command', command: { do: 'traffic', from, command } });
  await world.advance(1);
  return (await world.order({ ask: 'journey', root }))!;
}

const servicesOn = ({ stops }: Journey): string[] =>
  stops.filter(({ code }) => code.startsWith('service.')).map(({ at }) => parseKey(at).name);

beforeAll(async () => {
  const opened = openCluster({ scenario: 'mixed' });
  const files = [{ name: 'cinema.yaml', text: await world.template('cinema') }];
  report = await checkManifests(opened, files, { ms: 60_000, namespace: 'default', strict: true });
  running = await opened.cluster.snapshot();
  world.boot({ cluster: 'mixed', seed: 1 });
});

beforeEach(() => world.order({ ask: 'restore', bytes: running }));

it('the cinema passes a strict run on the cluster of a first visit', () => {
  expect(report).toMatchObject({ ok: true, problems: [] });
  // Ten of its own, and the Ingress controller.
  expect(report.workloads).toHaveLength(11);
});

it.each([
  ['/', 'frontend booking seats redis payment postgres mailer'],
  ['/movies/', 'frontend movies postgres'],
])('a request for %s passes through %s', async (path, services) => {
  const journey = await browse(path);
  expect(servicesOn(journey).join(' ')).toBe(services);
  expect(journey.answer?.status).toBe(200);
});

it('the command in its comment makes a booking fail at seats, and leaves the movies', async () => {
  const [command] = /kubectl scale .*/.exec(await world.template('cinema'))!;
  await world.run(command);
  await world.advance(5);
  const { stops, answer } = await browse('/');
  expect(stops.find(({ last }) => last)?.at).toBe('Service/cinema/seats');
  expect(answer?.status).toBe(502);
  expect((await browse('/movies/')).answer?.status).toBe(200);
});
