import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { Choices, Experiment } from '../../../course/lessons/experiment/Experiment.ts';
import { runExperiment } from '../../../course/lessons/experiment/runExperiment.ts';
import { diagramFaults, movedBoxes, wordingIn } from '../../../tooling/testing/diagramFaults.ts';
import {
  experimentNamed,
  EXPERIMENTS_FOLDER,
  SUPPLIES,
} from '../../../tooling/testing/experiments/experimentLab.ts';
import { HostWorker } from '../../../tooling/testing/experiments/HostWorker.ts';
import { smallExperiment } from '../../../tooling/testing/experiments/smallExperiment.ts';
import { sweep } from '../../../tooling/testing/sweep.ts';
import { PLACES } from '../../base/draw/Place.ts';
import type { ViewFields } from '../../base/picture/ViewProps.ts';
import type { ApplicationFacts } from '../../views/application/still/ApplicationFacts.ts';
import { layOutDetails } from '../../views/application/still/layout/layOutDetails.ts';
import { stillsOf } from '../../views/application/still/stillsOf.ts';
import { readRunPicture } from './readRunPicture.ts';

const worker = new HostWorker();
const BOX = { width: 470, height: 380 };

async function stillsOfRuns(experiment: Experiment, after: Choices) {
  const runs = [];
  for (const choices of [{}, after]) {
    const supplies = { ...SUPPLIES, worker, readPicture: readRunPicture };
    runs.push((await runExperiment(experiment, choices, supplies)).picture!);
  }
  const step = runs[0]!.picture as ViewFields;
  const states = runs.map(({ facts }) => facts as ApplicationFacts);
  return { states, stills: stillsOf(step, { states, of: 'runs' }, step.namespace ?? '') };
}

const CHOICES = readdirSync(EXPERIMENTS_FOLDER)
  .filter((file) => file.endsWith('.yaml'))
  .map((file) => experimentNamed(file.replace('.yaml', '')))
  .filter(({ picture }) => 'view' in picture && picture.view === 'application')
  .filter(({ picture }) => !('show' in picture || 'inside' in picture))
  .flatMap(({ id, controls }) =>
    controls.flatMap((control) =>
      control.values.slice(1).map(({ name }) => ({ id, choices: { [control.id]: name } })),
    ),
  );
const TARGET_PORT = { id: 'service-unreachable', choices: { target: '8080' } };

it.each(sweep(CHOICES, [TARGET_PORT]))(
  'no box moves between the runs of $id with $choices',
  async ({ id, choices }) => {
    const { stills } = await stillsOfRuns(experimentNamed(id), choices);
    for (const language of ['en', 'ko'] as const) {
      const around = { box: BOX, place: PLACES.page, wording: wordingIn(language) };
      const { states } = layOutDetails(stills, around)!;
      expect(states[1]!.flatMap(({ sheet }) => sheet.things).length).toBeGreaterThan(3);
      expect(movedBoxes(states)).toEqual([]);
      expect(states.flat().flatMap(({ sheet }) => diagramFaults(sheet))).toEqual([]);
    }
  },
);

it('[WA7] marks a changed Secret without its value, and nothing that the cluster has made up', async () => {
  const lines = [
    'kubectl apply -f web.yaml',
    'kubectl create secret generic login --from-literal=password=hunter${{ replicas }}',
    'kubectl expose deploy web --port=80',
    'kubectl run client --image=nginx',
    'sleep 20',
  ];
  const action = { label: 'Run', steps: lines.map((run) => ({ run })) };
  const picture = { view: 'application' };
  const experiment = smallExperiment({ picture, action, measure: 'outcome', duration: '2s' });
  const { states, stills } = await stillsOfRuns(experiment, { replicas: '2' });
  const { objects } = stills.states[1]!.changes;
  expect(objects.get('Secret/default/login')?.fields).toEqual([
    { path: 'data.password', name: 'password', was: '…', now: '…' },
  ]);
  expect(objects.has('Service/default/web')).toBe(false);
  expect(JSON.stringify(states)).not.toMatch(/hunter|aHVudGVy/);
});
