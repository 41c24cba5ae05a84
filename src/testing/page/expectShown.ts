import { within } from '@testing-library/dom';
import { expect } from 'vitest';

/** Asserts on the element with a `data-id`, and waits until the assertion holds. */
export const expectId = (id: string) => expect.poll(() => within(document.body).getByTestId(id));

/** Asserts on the texts of all elements that match a selector, and waits until the assertion holds. */
export const expectTexts = (selector: string) =>
  expect.poll(() => [...document.querySelectorAll(selector)].map((one) => one.textContent));
