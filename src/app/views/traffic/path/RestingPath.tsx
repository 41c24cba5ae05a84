import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import { RunPath } from './RunPath.tsx';
import type { SettingFacts } from '../readSetting.ts';

/** The path to a Service before any request. */
export function RestingPath(props: DrawingProps<SettingFacts>) {
  return (
    <div className="run-scene run-scene-stage" data-resting="">
      <RunPath {...props} beat={0} />
    </div>
  );
}
