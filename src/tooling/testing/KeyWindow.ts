import { listenForEscape } from '../../app/base/kit/escapeStack.ts';

/** A window without a DOM, in which a test presses Escape. */
export class KeyWindow extends EventTarget {
  /** Whether one of the browser's own dialogs or popovers is open. */
  hasNativeDialog = false;
  readonly document = { querySelector: () => (this.hasNativeDialog ? {} : null) };

  constructor() {
    super();
    listenForEscape(this as unknown as Window);
  }

  /** Presses Escape, and returns its event. `details` replace properties of that event. */
  pressEscape(details: Readonly<Record<string, unknown>> = {}): Event {
    const event = new Event('keydown', { cancelable: true });
    for (const [name, value] of Object.entries({ key: 'Escape', ...details }))
      Object.defineProperty(event, name, { value });
    this.dispatchEvent(event);
    return event;
  }
}
