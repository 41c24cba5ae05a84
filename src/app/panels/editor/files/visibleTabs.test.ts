import { expect, it } from 'vitest';
import { visibleTabs } from './visibleTabs.ts';

it.each([0, 100, 250, 900])('always shows the active tab in %i px', (width) => {
  for (let active = 0; active < 6; active++) {
    for (let before = 0; before < 9; before++) {
      const { start, end } = visibleTabs(6, active, width, before);
      expect([0, 1, 2, 3, 4, 5].slice(start, end)).toContain(active);
    }
  }
});

it('does not move when a visible tab is pressed', () => {
  for (const active of [2, 3, 4])
    expect(visibleTabs(9, active, 250, 2)).toEqual({ start: 2, end: 5 });
});
