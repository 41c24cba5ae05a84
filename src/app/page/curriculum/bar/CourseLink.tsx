import type { ComponentProps } from 'react';

interface Props extends ComponentProps<'a'> {
  readonly onOpen: () => Promise<void>;
}

/** A link that `onOpen` follows, unless the user asks for a new tab or window. */
export function CourseLink({ href, onOpen, children, ...rest }: Props) {
  return (
    <a
      {...rest}
      href={href}
      onClick={(event) => {
        if (event.ctrlKey || event.metaKey || event.shiftKey) return;
        event.preventDefault();
        // The second click of a double click would skip another item.
        if (event.detail < 2) void onOpen();
      }}
    >
      {children}
    </a>
  );
}
