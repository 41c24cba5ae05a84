import { SlidersHorizontal } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ImageEntry } from '../../../protocol/imageAnswers.ts';
import { Button } from '../../base/kit/Button.tsx';
import { late } from '../../base/kit/late.tsx';

const Form = late(async () => (await import('./DescribeDialog.tsx')).DescribeDialog);

interface Props {
  readonly entry: ImageEntry | undefined;
  /** It is a small button instead of a link, so a narrow row can hide its label. */
  readonly hasIcon?: boolean;
  /** Replaces the label, in a picture. */
  readonly children?: ReactNode;
}

/** Opens the form for what an image does. It is absent in a task that the form would give away. */
export function DescribeButton({ entry, hasIcon, children }: Props) {
  const { t } = useTranslation('images');
  const [isOpen, setOpen] = useState(false);
  if (!entry?.isDescribable) return null;
  const label = t('describe');
  const look = hasIcon
    ? ({ size: 'small', icon: SlidersHorizontal, label } as const)
    : children
      ? ({ look: 'bare', title: label } as const)
      : ({ look: 'link' } as const);
  return (
    <>
      <Button {...look} aria-haspopup="dialog" onClick={() => setOpen(true)}>
        {children ?? <span className="describe-label">{label}</span>}
      </Button>
      {isOpen && <Form entry={entry} onClose={() => setOpen(false)} />}
    </>
  );
}
