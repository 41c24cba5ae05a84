import { beforeAll, describe, expect, it } from 'vitest';
import { scenarioConfig } from '../../../course/scenarios/scenarios.ts';
import { LessonWorld } from '../../../tooling/testing/LessonWorld.ts';
import { ownApp } from '../../../tooling/testing/ownApp.ts';

const POSTGRES = { image: 'postgres:16', port: 5432, env: { POSTGRES_PASSWORD: 'a' } };

/** Each caller with the Service and port that it calls, and its log's word for success. */
const CALLS = [
  ['by-url', 'db', 5432, 'connected'],
  ['by-host', 'mysql', 3306, 'connected'],
  ['by-odd-port', 'odd', 6000, 'connected'],
  ['by-http', 'api', 8080, '200'],
] as const;

const APP = ownApp({
  'by-url': { env: { DATABASE_URL: 'postgres://db/shop' } },
  'by-host': { env: { DB_HOST: 'mysql' } },
  'by-odd-port': { env: { STORE_HOST: 'odd', STORE_PORT: '6000' } },
  'by-http': { env: { API_HOST: 'api' } },
  db: POSTGRES,
  mysql: { image: 'mysql:8', port: 3306, env: { MYSQL_ROOT_PASSWORD: 'a' } },
  odd: { ...POSTGRES, service: { ports: [{ port: 6000, targetPort: 5432 }] } },
  api: {},
});

const world = new LessonWorld();
let running: Uint8Array;

async function change(line: string, seconds = 10): Promise<void> {
  const { ok, output } = await world.run(line);
  expect(ok, output).toBe(true);
  await world.advance(seconds);
}

/** Returns a caller's response, and the stops of the request after it has reached the caller. */
async function request(caller: string) {
  const from = { at: 'pod', name: 'default/client' } as const;
  const command = { do: 'traffic', from, command: ['curl', `${caller}:8080`] } as const;
  const root = await world.order({ ask: 'command', command });
  await world.advance(1);
  const { answer, stops } = (await world.order({ ask: 'journey', root }))!;
  const codes = stops.map(({ code, last }) => code + (last ? '!' : '')).slice(2);
  return { status: answer?.status, body: answer?.body, stops: codes.join(' ') };
}

beforeAll(async () => {
  await world.order({ ask: 'start', config: scenarioConfig('default', 5), paused: true });
  await change('kubectl run client --image=nicolaka/netshoot -- sleep 1d', 0.1);
  await change(`kubectl apply -f - <<'END'\n${APP}END`, 60);
  running = await world.order({ ask: 'snapshot' });
});

describe.each(['iptables', 'userspace'] as const)('[KU93] in %s mode, a stand-in', (mode) => {
  let switched: Uint8Array;

  beforeAll(async () => {
    await world.order({ ask: 'restore', bytes: running });
    await world.order({ ask: 'command', command: { do: 'proxyMode', mode, scheduler: 'rr' } });
    await world.advance(15);
    switched = await world.order({ ask: 'snapshot' });
  });

  it.each(CALLS)('%s works only while %s has a Pod', async (caller, service, port, success) => {
    await world.order({ ask: 'restore', bytes: switched });
    expect(await request(caller)).toEqual({
      status: 200,
      body: expect.stringMatching(`called ${service}:${port} .*: ${success}\n$`),
      stops: expect.stringMatching(/^pod.calls service.picks pod.\w+ answer.back$/),
    });
    await change(`kubectl scale deploy ${service} --replicas=0`);
    const reason = mode === 'userspace' ? 'the connection was closed' : 'connection refused';
    expect(await request(caller)).toEqual({
      status: 502,
      body: expect.stringMatching(`cannot call ${service}:${port} .*: ${reason}\n$`),
      stops: 'pod.calls service.empty! answer.error',
    });
    expect(await world.order({ ask: 'problems' })).toMatchObject([
      {
        id: 'service-no-endpoints',
        at: `Service/default/${service}`,
        other: `Deployment/default/${caller}`,
      },
    ]);
  });

  it('fails when its database does not listen on the target port', async () => {
    await world.order({ ask: 'restore', bytes: switched });
    await change(`kubectl patch service db -p '{"spec":{"ports":[{"port":5432,"targetPort":1}]}}'`);
    expect(await request('by-url')).toMatchObject({
      status: 502,
      stops: 'pod.calls service.picks pod.refuses! answer.error',
    });
  });
});
