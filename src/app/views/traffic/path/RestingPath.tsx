import { translate } from '../../../base/kit/translate.ts';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import { Unpictured } from '../../../base/picture/Unpictured.tsx';
import { PathPicture } from './PathPicture.tsx';
import type { SettingFacts } from '../readSetting.ts';

/** The path to a Service before any request. */
export function RestingPath({ facts: { setting, count } }: DrawingProps<SettingFacts>) {
  if (!setting) return <Unpictured sentence={translate('runScene:noService')} />;
  return (
    <div className="run-scene run-scene-stage" data-resting="">
      <PathPicture {...{ setting, count }} beat={0} size="slide" />
    </div>
  );
}
