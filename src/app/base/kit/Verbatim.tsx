import type { ComponentProps } from 'react';

/** Renders preformatted text. It is focusable, so that keys can scroll its overflow. */
export function Verbatim(props: ComponentProps<'pre'>) {
  // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- keys scroll it
  return <pre tabIndex={0} {...props} />;
}
