import { createContext } from 'react';

/** Brings an element of the diagram into sight: by its camera, or on a phone by scrolling the page. */
export const Reveal = createContext((element: Element): void => {
  element.scrollIntoView({ block: 'nearest', inline: 'nearest' });
});
