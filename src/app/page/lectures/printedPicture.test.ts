import { expect, it } from 'vitest';
import { legiblePrint, PAPER_WIDTH } from './printedPicture.ts';

it.each<[string, Record<number, number>, number]>([
  ['keeps a legible picture', { 720: 12, 1080: 20, 1280: 20 }, 720],
  ['stops at the first legible height', { 720: 6, 1080: 12, 1280: 20 }, 1080],
  ['gives two runs that are still illegible a higher picture', { 720: 6, 1080: 7, 1280: 12 }, 1280],
  ['refuses a higher picture with smaller labels', { 720: 7, 1080: 5, 1280: 6 }, 720],
])('the handout %s', async (_, labels, chosen) => {
  const draw = async (h: number) => ({
    rect: { x: 0, y: 0, w: PAPER_WIDTH, h },
    smallestText: labels[h]!,
  });
  expect((await legiblePrint(await draw(720), draw)).rect.h).toBe(chosen);
});
