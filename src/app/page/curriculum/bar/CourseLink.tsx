import type { ComponentProps } from 'react';
import { handedIn } from '../../../base/session/handedIn.ts';

interface Props extends ComponentProps<'a'> {
  readonly href: string;
  /** Takes the place of the move to `href`. */
  readonly onOpen?: () => Promise<void>;
}

/** A link that opens in the running page, unless the user asks for a new tab or window. */
export function CourseLink({ href, onOpen, children, ...rest }: Props) {
  return (
    <a
      {...rest}
      href={href}
      onClick={(event) => {
        if (event.ctrlKey || event.metaKey || event.shiftKey || rest.target) return;
        event.preventDefault();
        // The second click of a double click would skip another item.
        if (event.detail < 2) void (onOpen ? onOpen() : handedIn().moveTo(href));
      }}
    >
      {children}
    </a>
  );
}
