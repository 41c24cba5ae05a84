import type { LucideIcon } from 'lucide-react';
import { X } from 'lucide-react';
import type { ComponentProps } from 'react';
import { useTranslation } from 'react-i18next';

const LOOKS = {
  outlined: 'btn',
  primary: 'btn primary',
  /** No outline, as in a toolbar. */
  bare: 'btn bare',
  link: 'link',
  /** A whole row of a list. */
  row: 'unstyled list-row',
  /** A small circle for an icon, in a field or on a picture. */
  disc: 'unstyled disc-button',
  /** Nothing but its content, which is a chip or a part of a picture. */
  plain: 'unstyled',
};

interface Props extends ComponentProps<'button'> {
  readonly look?: keyof typeof LOOKS;
  /** A `multiline` button wraps a long text, and grows with it. */
  readonly size?: 'small' | 'large' | 'multiline';
  readonly icon?: LucideIcon;
  /** The accessible name, which is also the tooltip. */
  readonly label?: string;
}

/** A button. It submits no form unless its `type` says so. */
export function Button(props: Props) {
  const { look = 'outlined', size, icon: Icon, label, className, children, ...rest } = props;
  const classes = [LOOKS[look], size && `btn-${size}`, className].filter(Boolean).join(' ');
  return (
    <button type="button" className={classes} aria-label={label} title={label} {...rest}>
      {Icon && <Icon size={size === 'small' || look === 'disc' ? 14 : 16} strokeWidth={1.75} />}
      {children}
    </button>
  );
}

/** A button of a toolbar that shows only an icon, and therefore needs a label. */
export function IconButton(props: Props & Required<Pick<Props, 'icon' | 'label'>>) {
  return <Button look="bare" {...props} />;
}

/** The cross that closes a panel, a dialog or a note. */
export function CloseButton(props: Props) {
  const { t } = useTranslation('frame');
  return <IconButton icon={X} label={t('close')} {...props} />;
}
