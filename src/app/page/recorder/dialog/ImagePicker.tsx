import { useTranslation } from 'react-i18next';
import { CloseButton } from '../../../base/kit/Button.tsx';
import { Dialog } from '../../../base/kit/Dialog.tsx';
import { insertImages } from '../strip/imageActions.ts';
import { ImageField } from './ImageField.tsx';

/** Adds the teacher's images as slides, at an index or at the end. */
export function ImagePicker({
  index,
  onClose,
}: {
  index: number | undefined;
  onClose: () => void;
}) {
  const { t } = useTranslation('strip');
  return (
    <Dialog title={t('image.title')} about={t('image.about')} onClose={onClose}>
      <ImageField onFiles={(files) => insertImages(files, index)} />
      <CloseButton className="dialog-corner" onClick={onClose} />
    </Dialog>
  );
}
