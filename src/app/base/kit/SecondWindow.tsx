import i18next from 'i18next';
import type { ReactNode } from 'react';
import { useEffect } from 'react';
import { createPortal } from 'react-dom';
import { allowTranslation } from '../translation/allowTranslation.ts';
import { listenForEscape } from './escapeStack.ts';
import { followFocus } from './followFocus.ts';
import { pageClock } from './pageClock.ts';

const SIZE = 'popup,width=1100,height=720';

const STYLES = 'link[rel=stylesheet], style';

function copyStyle(to: Document, el: Element): void {
  const copy = to.importNode(el, true);
  if (el instanceof HTMLLinkElement) (copy as HTMLLinkElement).href = el.href;
  to.head.append(copy);
}

/** Copies the page's styles into an unstyled document. */
function dress(to: Document, title: string): void {
  to.title = title;
  const { dataset } = document.documentElement;
  // A translated page has the language of its translation.
  to.documentElement.lang = i18next.language;
  to.documentElement.dataset['theme'] = dataset['theme'] ?? 'light';
  for (const el of document.querySelectorAll(STYLES)) copyStyle(to, el);
}

/** Copies the styles that the page loads later, as for a scene. Returns how to stop. */
function followStyles(to: Document): () => void {
  const observer = new MutationObserver((changes) => {
    for (const node of changes.flatMap((change) => [...change.addedNodes]))
      if (node instanceof Element && node.matches(STYLES)) copyStyle(to, node);
  });
  observer.observe(document.head, { childList: true });
  return () => observer.disconnect();
}

/** Opens an empty window with the page's styles; undefined when the browser forbids it. */
export function openWindow(name: string, title: string): Window | undefined {
  const opened = window.open('', name, SIZE);
  if (!opened) return undefined;
  opened.document.head.replaceChildren();
  opened.document.body.replaceChildren();
  dress(opened.document, title);
  allowTranslation(opened);
  opened.focus();
  return opened;
}

interface Props {
  readonly where: Window;
  readonly onClosed: () => void;
  readonly children: ReactNode;
}

/** Renders into another window, which closes when this component unmounts. */
export function SecondWindow({ where, onClosed, children }: Props) {
  useEffect(() => {
    where.addEventListener('pagehide', onClosed);
    return () => where.removeEventListener('pagehide', onClosed);
  }, [where, onClosed]);
  useEffect(() => {
    followFocus(where);
    return listenForEscape(where);
  }, [where]);
  useEffect(() => {
    return followStyles(where.document);
  }, [where]);
  useEffect(() => {
    return pageClock.shareWith(where);
  }, [where]);
  useEffect(() => () => where.close(), [where]);
  return createPortal(children, where.document.body);
}
