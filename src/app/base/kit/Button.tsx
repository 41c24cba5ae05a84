import type { ComponentProps } from 'react';

const LOOKS = {
  outlined: 'btn',
  primary: 'btn primary',
  /** No outline, as in a toolbar. */
  bare: 'btn bare',
  link: 'link',
  /** Nothing but its content, which is a row, a chip or a part of a picture. */
  plain: 'unstyled',
};

interface Props extends ComponentProps<'button'> {
  readonly look?: keyof typeof LOOKS;
}

/** A button. It submits no form unless its `type` says so. */
export function Button({ look = 'outlined', className, ...rest }: Props) {
  return <button type="button" className={[LOOKS[look], className].join(' ').trim()} {...rest} />;
}
