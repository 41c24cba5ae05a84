/** Changes that usually need layout or paint. Accessible names, for example, do not. */
const VISIBLE: MutationObserverInit = {
  subtree: true,
  childList: true,
  characterData: true,
  attributeFilter: ['class', 'style'],
};

/** Detects visible changes of the document. After the first one it costs nothing until `reset`. */
export class DomChanges {
  /** Is true until the first `reset`, and after a change since the last one. */
  changed = true;
  #observer: MutationObserver | undefined;

  reset(): void {
    this.changed = false;
    this.#observer ??= new MutationObserver((_, observer) => {
      this.changed = true;
      observer.disconnect();
    });
    this.#observer.observe(document, VISIBLE);
  }
}
