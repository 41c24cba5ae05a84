import { useEffect, useState } from 'react';
import type { PicturedStep } from '../../../course/lessons/lecture/Lecture.ts';
import { useBox } from '../../base/draw/useBox.ts';
import { useRootClass } from '../../base/kit/useRootClass.ts';
import { orderWithCauses } from '../../base/session/orderWithCauses.ts';
import { readCluster, useCluster } from '../../base/stores/clusterStore.ts';
import { useCommandsRun } from '../../base/stores/useCommandsRun.ts';
import { StepPicture } from '../lectures/pictures/StepPicture.tsx';
import type { Slide } from '../lectures/Slide.ts';
import { readSlide } from '../lectures/slideFacts.ts';
import '../lessons/result/result.css';

interface Props {
  readonly step: PicturedStep;
  readonly run: Slide;
  readonly language: string;
}

/** Covers the view with a figure that no view has. It is read again after each command, and when the page's rows change. */
export function TriedFigure({ step, run, language }: Props) {
  const [box, setBox] = useBox();
  const [slide, setSlide] = useState(run);
  const commands = useCommandsRun();
  const { objects, pods, nodes } = useCluster();
  useRootClass('shows-result');
  useEffect(() => {
    const fresh = { at: run.at, vars: run.vars };
    const source = { cluster: readCluster(), order: orderWithCauses };
    void readSlide(fresh, { step, parts: [] }, source).then(() => setSlide(fresh));
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- they tell when the cluster has changed
  }, [step, run, commands, objects, pods, nodes]);
  return (
    <div className="task-result" data-id="reader/figure">
      <div ref={setBox}>
        <StepPicture {...{ step, slide, language, box }} />
      </div>
    </div>
  );
}
