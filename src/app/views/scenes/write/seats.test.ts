import { expect, it } from 'vitest';
import type { Replication } from '../../../../protocol/scenes.ts';
import { ringLayout, TOP_OF_THREE } from '../election/ringLayout.ts';
import { seatsOf } from './seats.ts';

it.each([0, 1, 2])(
  'three members have the corners of an election when member %i leads',
  (leader) => {
    const box = { width: 600, height: 400 };
    const { places, centre } = ringLayout(3, box, { first: TOP_OF_THREE, around: 'timer' });
    const corners = places.map(([x, y]) =>
      y < centre[1] ? 'top' : x < centre[0] ? 'left' : 'right',
    );
    const write = { members: [{}, {}, {}], leader, asked: leader } as unknown as Replication;
    expect(seatsOf(write, false).map((seat) => seat.side)).toEqual(corners);
  },
);
