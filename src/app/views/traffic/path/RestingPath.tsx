import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import { SceneFrame } from '../../../base/picture/SceneFrame.tsx';
import { RunPath } from './RunPath.tsx';
import type { SettingFacts } from '../readSetting.ts';

/** The path to a Service before any request. */
export function RestingPath(props: DrawingProps<SettingFacts>) {
  return (
    <SceneFrame size={props.size}>
      <RunPath {...props} beat={0} />
    </SceneFrame>
  );
}
