import type { ComponentProps } from 'react';
import { useTranslation } from 'react-i18next';
import { MenuBody } from '../../base/kit/MenuBody.tsx';
import { menuEntries } from './menuEntries.ts';

interface Props extends Omit<ComponentProps<typeof MenuBody>, 'entries'> {
  /** Its key in the selection. */
  readonly thing: string;
}

/** The menu of a Pod, a node or a component. */
export function ThingMenu({ thing, ...rest }: Props) {
  const { t } = useTranslation('canvas');
  return <MenuBody {...rest} entries={() => menuEntries(thing, t)} />;
}
