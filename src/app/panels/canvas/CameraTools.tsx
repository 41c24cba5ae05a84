import { Maximize, Minus, Plus } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import type { Camera } from './useCamera.ts';
import { Controls } from '../../base/draw/Controls.tsx';

const ICON = { size: 16, strokeWidth: 1.75, 'aria-hidden': true } as const;

/** A picture's buttons: its own, zoom, and back to the whole picture. */
export function CameraTools({ camera, children }: { camera: Camera; children?: ReactNode }) {
  const { t } = useTranslation('canvas');
  const buttons = [
    { name: t('zoomIn'), Icon: Plus, act: () => camera.zoomBy(1.25) },
    { name: t('zoomOut'), Icon: Minus, act: () => camera.zoomBy(0.8) },
    { name: t('fit'), Icon: Maximize, act: camera.fit },
  ];
  return (
    <Controls>
      <fieldset className="tools camera-tools" aria-label={t('view')}>
        {children}
        {buttons.map(({ name, Icon, act }) => (
          <Button key={name} look="bare" aria-label={name} onClick={act}>
            <Icon {...ICON} />
          </Button>
        ))}
      </fieldset>
    </Controls>
  );
}
