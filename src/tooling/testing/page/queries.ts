import type { ByRoleMatcher } from '@testing-library/dom';
import { queryAllByRole } from '@testing-library/dom';

/** Searches the DOM again at each call, because React may replace them. */
export type Query = () => HTMLElement[];

/** A string matches any text that contains it. */
type Text = string | RegExp;

const wholePage: Query = () => [document.body];

const matcherFor = (wanted: Text) => (text: string) =>
  typeof wanted === 'string' ? text.includes(wanted) : wanted.test(text);

export function bySelector(selector: string, scope = wholePage): Query {
  return () => scope().flatMap((parent) => [...parent.querySelectorAll<HTMLElement>(selector)]);
}

export const byId = (id: string, scope?: Query): Query => bySelector(`[data-id="${id}"]`, scope);

export function byRole(role: ByRoleMatcher, name?: Text, scope = wholePage): Query {
  const options = name === undefined ? {} : { name: matcherFor(name) };
  return () => scope().flatMap((parent) => queryAllByRole(parent, role, options));
}

export const button = (name: Text, scope?: Query): Query => byRole('button', name, scope);

/** Finds the innermost elements that have a text. */
export function byText(text: Text, scope = wholePage): Query {
  const matches = matcherFor(text);
  const hasText = (one: Element) => matches(one.textContent.replaceAll(/\s+/g, ' ').trim());
  return () =>
    bySelector('*', scope)().filter((one) => hasText(one) && ![...one.children].some(hasText));
}

/** Keeps one of the matches. A negative index counts from the end. */
export function nth(index: number, query: Query): Query {
  return () => query().slice(index).slice(0, 1);
}

/** Returns the match, and throws unless there is exactly one. */
export function only(query: Query): HTMLElement {
  const found = query();
  if (found.length !== 1) throw new Error(`Expected one element, but found ${found.length}`);
  return found[0]!;
}

export const textsOf = (query: Query): string[] => query().map((one) => one.textContent);
