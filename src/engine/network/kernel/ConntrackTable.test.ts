import { expect, it } from 'vitest';
import { PMap } from '../../sim/PMap.ts';
import { Prng } from '../../sim/Prng.ts';
import { loadState, saveState } from '../../sim/state.ts';
import { SECOND } from '../../sim/time.ts';
import type { ConnectionPage } from './ConnectionRows.ts';
import type { Connection, Tuple } from './Conntrack.ts';
import { reversed, TIMEOUT_US, tupleKey } from './Conntrack.ts';
import { ConntrackTable } from './ConntrackTable.ts';

const ENTRIES_MAX = 300;

it('[NW24] [NW25] agrees with a plain map, also while it is full and after a keyframe is loaded', () => {
  const state = {
    connectionPages: new PMap<number, ConnectionPage>(),
    connectionCount: 0,
    nextConnection: 0,
    purgeAt: 0,
    conntrackMax: 0,
    conntrackFull: 0,
  };
  const table = new ConntrackTable(state, { loads: () => undefined, onAdded: () => {} });
  table.clear();
  state.conntrackMax = ENTRIES_MAX;
  const prng = new Prng(1);
  let plain = new Map<string, Connection>();
  let keyframe = { state: saveState(state), plain: new Map(plain), now: 0 };
  let now = 0;
  for (let i = 1; i <= 6000; i++) {
    now += prng.int(SECOND / 2);
    for (const [key, c] of plain) if (c.expires <= now) plain.delete(key);
    const [src, sport] = [`10.244.${prng.int(2)}.5`, 40_000 + prng.int(300)];
    const original: Tuple = { protocol: 'tcp', src, sport, dst: '10.96.0.7', dport: 80 };
    const reply = reversed({ ...original, dst: '10.244.2.9', dport: 8080 });
    const key = tupleKey(original);
    const known = plain.get(key);
    const isReply = prng.chance(1, 2);
    const found = table.find(isReply ? reply : original, now);
    expect(found && [found.row.connection(), found.reply]).toEqual(known && [known, isReply]);
    if (found) {
      const next = prng.chance(1, 10) ? 'CLOSE' : 'TIME_WAIT';
      table.note(found, next, now);
      plain.set(key, { ...known!, state: next, expires: now + TIMEOUT_US[next] });
    } else {
      const hasRoom = plain.size < ENTRIES_MAX;
      expect(table.confirm(original, reply, now)).toBe(hasRoom);
      const expires = now + TIMEOUT_US.SYN_SENT;
      if (hasRoom) plain.set(key, { original, reply, state: 'SYN_SENT', since: now, expires });
    }
    if (i % 1000 === 500) keyframe = { state: saveState(state), plain: new Map(plain), now };
    if (i % 1000 === 600) {
      loadState(state, keyframe.state);
      table.rebuild();
      ({ plain, now } = keyframe);
    }
  }
  expect(state.conntrackFull).toBeGreaterThan(0);
  expect(table.list(now)).toEqual([...plain.keys()].sort().map((key) => plain.get(key)));
});
