import { resolve } from 'node:path';
import { figure, median } from '../../../src/tooling/bench/Figure.ts';
import { report } from './shared.ts';
import type { SlowServer } from './slowLink.ts';
import { serveSlowly } from './slowLink.ts';

const ROUNDS = Number(process.env['KUBARIUM_ROUNDS'] ?? 7);

/** Measures this build and the one in $KUBARIUM_BUILD alternately over the slow link, and reports the medians. */
export async function measureByTurns<Name extends string>(
  id: string,
  locale: string,
  descriptions: Readonly<Record<Name, string>>,
  measure: (server: SlowServer) => Promise<Record<Name, number>>,
  targets?: Readonly<Record<Name, string>>,
): Promise<void> {
  const folders = ['.', process.env['KUBARIUM_BUILD'] ?? []].flat();
  const servers = await Promise.all(folders.map((f) => serveSlowly(resolve(f, 'dist/page'))));
  const rounds = servers.map((): Record<Name, number>[] => []);
  for (let round = 0; round < ROUNDS; round++) {
    for (const [build, server] of servers.entries()) rounds[build]!.push(await measure(server));
  }
  for (const server of servers) server.close();
  for (const name of Object.keys(descriptions) as Name[]) {
    const [value = 0, other] = rounds.map((all) => Math.round(median(all.map((f) => f[name]))));
    const what = `5 Mbit/s, 40 ms, ${locale}, median of ${ROUNDS}: ${descriptions[name]}`;
    report({
      ...figure(`${id}-${name}`, what, value, {
        unit: name === 'bytes' ? 'kB' : 'ms',
        target: targets?.[name] ?? '',
      }),
      ...(other !== undefined && { other, ratio: Number((value / other).toFixed(3)) }),
    });
  }
}
