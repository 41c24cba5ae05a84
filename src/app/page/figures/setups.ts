import { EMBEDDED_SCENES } from '../../../protocol/sceneNames.ts';
import type { FigureName, OwnFigure } from '../../base/link/blockPanels.ts';
import { isEmbeddedScene } from '../../base/link/blockPanels.ts';
import type { Setup } from '../../views/scenes/Examples.ts';
import { loadExamples, prepared } from '../../views/scenes/Examples.ts';
import { PROBED, probedPod, SERVICE } from '../../views/scenes/probe/probedPods.ts';
import { slowDeployment } from '../../views/scenes/rollout/slowDeployment.ts';

/** Pulls the next image, so that only the limits decide how long a rollout takes. */
const PULL = `apiVersion: batch/v1
kind: Job
metadata: { name: pull }
spec:
  ttlSecondsAfterFinished: 0
  template:
    spec:
      restartPolicy: Never
      containers: [{ name: pull, image: "nginx:1.28", command: ["true"] }]
`;

const tenant = (cpu: string, i: number): string => `apiVersion: v1
kind: Pod
metadata: { name: tenant-${i + 1} }
spec:
  nodeName: worker-${i + 1}
  containers: [{ name: web, image: "nginx:1.27", resources: { requests: { cpu: ${cpu} } } }]
`;

const SETUPS: Record<OwnFigure, Setup> = {
  probe: { scenario: 'small', steps: prepared(SERVICE, ...PROBED.map((name) => probedPod(name))) },
  rollout: { scenario: 'small', steps: prepared(slowDeployment('web'), PULL) },
  room: { scenario: 'lesson', steps: prepared(...['2900m', '1400m', '2400m'].map(tenant)) },
  election: { scenario: 'default', steps: prepared() },
};

/** Loads the cluster of a figure, and the steps that prepare it. */
export async function loadSetup(name: FigureName): Promise<Setup> {
  return isEmbeddedScene(name) ? loadExamples(EMBEDDED_SCENES[name]) : SETUPS[name];
}
