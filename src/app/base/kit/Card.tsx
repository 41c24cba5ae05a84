import type { HTMLAttributes } from 'react';

interface Props extends HTMLAttributes<HTMLElement> {
  readonly as?: 'div' | 'section' | 'figure' | 'li' | 'pre' | 'table' | 'aside';
  /** It lies above other content, and has a shadow. */
  readonly floating?: boolean;
}

/** A bordered surface. An element that another component makes gets the class `surface` instead. */
export function Card({ as: Tag = 'div', floating, className = '', ...rest }: Props) {
  return <Tag className={`surface ${floating ? 'floating ' : ''}${className}`} {...rest} />;
}
