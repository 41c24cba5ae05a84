import { expect, it } from 'vitest';
import { HandClock } from '../../../../tooling/testing/HandClock.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { useEditor } from '../../../base/stores/editorStore.ts';
import { scrollsToLit } from './scrollsToLit.ts';

pageClock.inject(new HandClock());

it.each([
  [14, 'blue', true],
  [200, 'blue', false],
  [200, 'amber', true],
] as const)('a text of %i lines scrolls to %s lines: %s', (lines, litTone, scrolls) => {
  const files = [{ id: 1, name: 'a.yaml', text: 'a: b\n'.repeat(lines) }];
  useEditor.setState({ files, active: 1, litTone });
  expect(scrollsToLit()).toBe(scrolls);
});
