// Unlike Testing Library's actions, these wait until their control exists and is enabled.
import { fireEvent } from '@testing-library/dom';
import type { UserEvent } from '@testing-library/user-event';
import { userEvent } from '@testing-library/user-event';
import { expect } from 'vitest';
import type { Query } from './queries.ts';
import { byId, only } from './queries.ts';

const UNUSABLE = '[disabled], [aria-disabled="true"], [hidden], [inert]';

const users = new WeakMap<Document, UserEvent>();

/** Returns the keyboard and pointer of the open page. */
export function currentUser(): UserEvent {
  if (!users.has(document)) users.set(document, userEvent.setup({ document }));
  return users.get(document)!;
}

/** Returns a user who leaves the page no time to replace an element in the middle of an action. */
const quickUser = (): UserEvent => currentUser().setup({ delay: null });

async function usable(query: Query): Promise<HTMLElement> {
  let control: HTMLElement | undefined;
  await expect.poll(() => (control = only(query)).closest(UNUSABLE)?.tagName).toBeUndefined();
  return control!;
}

export async function click(query: Query): Promise<void> {
  // A dialog turns the pointer off for the page, and on for itself only with its next render.
  await expect
    .poll(() => only(query).closest<HTMLElement>('[style*="pointer-events"]')?.style.pointerEvents)
    .not.toBe('none');
  await quickUser().click(await usable(query));
}

export const clickId = (id: string): Promise<void> => click(byId(id));

export async function rightClick(query: Query): Promise<void> {
  await quickUser().pointer({ target: await usable(query), keys: '[MouseRight]' });
}

/** Focuses a control and presses keys, such as `{Enter}`. */
export async function pressOn(query: Query, keys: string): Promise<void> {
  (await usable(query)).focus();
  await quickUser().keyboard(keys);
}

/** Replaces the text of a field by pasting. */
export async function fill(query: Query, text: string): Promise<void> {
  await pressOn(query, '{Control>}a{/Control}');
  await quickUser().paste(text);
}

export async function selectOption(query: Query, value: string): Promise<void> {
  await quickUser().selectOptions(await usable(query), value);
}

/** Moves a slider, which Testing Library's keys cannot do. */
export async function slide(query: Query, value: number | 'min' | 'max'): Promise<void> {
  const slider = await usable(query);
  const target = { value: typeof value === 'number' ? value : slider.getAttribute(value) };
  fireEvent.input(slider, { target });
}
