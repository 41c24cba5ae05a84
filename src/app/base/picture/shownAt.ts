import type { Screen } from '../screen/Screen.ts';
import { FIRST_SCREEN } from '../screen/screenFields.ts';
import type { WrittenFields } from './PictureEntry.ts';
import type { ViewFields } from './ViewProps.ts';

/** For each field of a picture that the live page keeps, the field of the screen that has its value. */
type Parameters<Name extends string> = Readonly<Record<Name, keyof Screen>>;

/** Returns `open` and `current` from one table, so that neither can lose what the other keeps. */
export function shownAt<Name extends keyof ViewFields = never>(
  place: Partial<Screen>,
  parameters?: Parameters<Name>,
) {
  const pairs = Object.entries(parameters ?? {}) as [Name, keyof Screen][];
  return {
    open: (picture: Pick<ViewFields, Name>): Partial<Screen> => ({
      ...place,
      ...Object.fromEntries(pairs.map(([field, on]) => [on, picture[field] ?? FIRST_SCREEN[on]])),
    }),
    current: (screen: Screen): WrittenFields =>
      Object.fromEntries(
        pairs.flatMap(([field, on]) =>
          screen[on] === FIRST_SCREEN[on] ? [] : [[field, screen[on]]],
        ),
      ),
  };
}
