import { expect, it } from 'vitest';
import { DATAPLANES } from '../../../engine/api/Dataplane.ts';
import frame from '../../page/frame/frame.en.json';
import keys from '../../page/frame/keys/keys.en.json';
import path from './path/path.en.json';
import race from './race/race.en.json';
import kernel from './rules/kernel.en.json';

// The page builds these keys from a mode's name. Here the type check also names a missing one.
it.each(DATAPLANES)('the mode %s has all its texts', (mode) => {
  const syncs =
    mode === 'userspace'
      ? [race[`constant.sync.${mode}`]]
      : [race[`constant.sync.${mode}.full`], race[`constant.sync.${mode}.partial`]];
  expect([
    frame[`mode.${mode}`],
    keys[`present.${mode}`],
    kernel[`left.${mode}`],
    path[`find.${mode}`],
    path[`since.${mode}`],
    path[`rest.${mode}`],
    race[`work.${mode}`],
    ...syncs,
  ]).not.toContain(undefined);
});
