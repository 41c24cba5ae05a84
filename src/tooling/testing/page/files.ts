/** Texts by the names of their files. */
type Files = Readonly<Record<string, string>>;

/** Drops files on the page. */
export function dropFiles(files: Files): void {
  // Happy DOM's `DataTransfer` has neither the type `Files` nor entries.
  const items = Object.entries(files).map(([name, text]) => ({
    getAsFile: () => new File([text], name),
    webkitGetAsEntry: () => null,
  }));
  const event = new Event('drop', { bubbles: true, cancelable: true });
  document.body.dispatchEvent(Object.assign(event, { dataTransfer: { types: ['Files'], items } }));
}
