import { expect, it, vi } from 'vitest';
import { ReadingLine } from './ReadingLine.ts';

vi.mock('../../base/kit/prefersLessMotion.ts', () => ({ prefersLessMotion: () => true }));

it('keeps a passage until the next reaches the line, even if that is a question in full view', () => {
  const button = { getBoundingClientRect: () => ({ top: 400 }) };
  const passages = [0, 600, 900, 1200].map((offsetTop, index) => ({
    offsetTop,
    offsetHeight: 240,
    querySelector: () => (index === 3 ? button : null),
  }));
  const selectedAt = (scrollTop: number) =>
    new ReadingLine({
      scrollTop,
      clientHeight: 500,
      getElementsByClassName: () => passages,
      getBoundingClientRect: () => ({ bottom: 500 }),
    } as unknown as HTMLElement).scrolled();
  expect([400, 699, 700, 999, 1000].map(selectedAt)).toEqual([1, 1, 2, 2, 3]);
});

it('selects nothing for a scroll that it has already seen', () => {
  const passages = [{ offsetTop: 0 }, { offsetTop: 600 }];
  const scroller = { scrollTop: 19, clientHeight: 500, getElementsByClassName: () => passages };
  const line = new ReadingLine(scroller as unknown as HTMLElement);
  expect([line.scrolled(), line.scrolled()]).toEqual([0, undefined]);
  scroller.scrollTop = 400;
  expect(line.scrolled()).toBe(1);
});
