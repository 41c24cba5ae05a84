import { expect } from 'vitest';
import type { Query } from './queries.ts';
import { byId, bySelector, only, textsOf } from './queries.ts';

/** Asserts on the only match of a query, and waits until the assertion holds. */
export const expectOne = (query: Query) => expect.poll(() => only(query));

/** Asserts on the element with a `data-id`, and waits until the assertion holds. */
export const expectId = (id: string) => expectOne(byId(id));

/** Waits until a query has this many matches. */
export const expectCount = (query: Query, count: number) =>
  expect.poll(() => query().length).toBe(count);

/** Asserts on the texts of all matches of a selector or query, and waits until the assertion holds. */
export const expectTexts = (query: string | Query) =>
  expect.poll(() => textsOf(typeof query === 'string' ? bySelector(query) : query));
