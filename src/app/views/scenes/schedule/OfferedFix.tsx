import { use } from 'react';
import { Controls } from '../../../base/draw/Controls.tsx';
import type { Fix } from './fixesOf.ts';
import { SceneControls } from './SceneControls.ts';

/** The button of a fix, if the scene has controls. */
export function OfferedFix(props: { fix: Fix; main: boolean }) {
  const controls = use(SceneControls);
  return <Controls>{controls && <controls.FixButton {...props} />}</Controls>;
}
