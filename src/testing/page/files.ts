import { expect, onTestFinished, vi } from 'vitest';
import { currentUser } from './actions.ts';
import { expectCount } from './expectShown.ts';
import type { Query } from './queries.ts';
import { only } from './queries.ts';

/** Texts by the names of their files. */
type Files = Readonly<Record<string, string>>;

const filesOf = (files: Files): File[] =>
  Object.entries(files).map(([name, text]) => new File([text], name));

/** Drops files on the page. */
export function dropFiles(files: Files): void {
  // Happy DOM's `DataTransfer` has neither the type `Files` nor entries.
  const items = filesOf(files).map((file) => ({
    getAsFile: () => file,
    webkitGetAsEntry: () => null,
  }));
  const event = new Event('drop', { bubbles: true, cancelable: true });
  document.body.dispatchEvent(Object.assign(event, { dataTransfer: { types: ['Files'], items } }));
}

/** Chooses files in the dialog of a file input. */
export async function chooseFiles(input: Query, files: Files): Promise<void> {
  await expectCount(input, 1);
  await currentUser().upload(only(input), filesOf(files));
}

/** Runs an action, and returns the text of the file that the page then saves. */
export async function textSavedBy(action: () => Promise<void>): Promise<string> {
  const createUrl = vi.spyOn(URL, 'createObjectURL');
  // Happy DOM would take the file's URL for the page's.
  const follow = vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue();
  onTestFinished(() => {
    createUrl.mockRestore();
    follow.mockRestore();
  });
  await action();
  await expect.poll(() => follow).toHaveBeenCalledOnce();
  return (createUrl.mock.lastCall![0] as Blob).text();
}
