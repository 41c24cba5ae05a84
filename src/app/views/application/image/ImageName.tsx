import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { containerSubject } from '../containerSubject.ts';
import { openSubview, useCanExplain } from '../openSubview.ts';
import { Controls } from '../../../base/draw/Controls.tsx';
import './imageName.css';

interface Props {
  /** The key of a workload or a Pod. */
  readonly of: string;
  readonly container: string | undefined;
  readonly image: string | undefined;
}

/** An image's name, which leads to where the image comes from. */
export function ImageName({ of, container, image }: Props) {
  const { t } = useTranslation('images');
  if (!useCanExplain()) return image;
  return (
    <Controls instead={image}>
      <Button
        look="link"
        className="image-name"
        data-id="image/origin"
        title={t('origin', { image })}
        onClick={() => openSubview('image', containerSubject(of, container))}
      >
        {image}
      </Button>
    </Controls>
  );
}
