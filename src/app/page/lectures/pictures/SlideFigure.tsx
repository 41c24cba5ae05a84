import type { ComponentProps } from 'react';
import { use } from 'react';
import { IsCopied } from '../../../base/draw/IsCopied.ts';
import { Figure } from './Figure.tsx';

/** A figure on a slide, whose copy the handout prints. */
export function SlideFigure(props: ComponentProps<typeof Figure>) {
  return <Figure {...props} isPrinted={use(IsCopied)} />;
}
