import type { ReactNode } from 'react';
import { useEffect } from 'react';
import { createPortal } from 'react-dom';

const SIZE = 'popup,width=1100,height=720';

/** Copies the page's styles into an unstyled document. */
function dress(to: Document, title: string): void {
  to.title = title;
  const { lang, dataset } = document.documentElement;
  to.documentElement.lang = lang;
  to.documentElement.dataset['theme'] = dataset['theme'] ?? 'light';
  for (const el of document.querySelectorAll('link[rel=stylesheet], style')) {
    const copy = to.importNode(el, true);
    if (el instanceof HTMLLinkElement) (copy as HTMLLinkElement).href = el.href;
    to.head.append(copy);
  }
}

/** Opens an empty window with the page's styles; undefined when the browser forbids it. */
export function openWindow(name: string, title: string): Window | undefined {
  const opened = window.open('', name, SIZE);
  if (!opened) return undefined;
  opened.document.head.replaceChildren();
  opened.document.body.replaceChildren();
  dress(opened.document, title);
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
  useEffect(() => () => where.close(), [where]);
  return createPortal(children, where.document.body);
}
