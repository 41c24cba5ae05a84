import * as v from 'valibot';
import { storage } from '../../../base/kit/storage.ts';

/** The storage key of the lectures that the user has recorded or opened. */
export const LECTURES_KEY = 'kubarium.lectures.1';

/** Returns their files, without loading the built-in lectures. */
export function storedLectures(): readonly string[] {
  return v.parse(v.fallback(v.array(v.string()), []), storage.readJson(LECTURES_KEY));
}
