import type { Experiment } from '../../../course/lessons/experiment/Experiment.ts';
import { parseExperiment } from './experimentLab.ts';

const WEB = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 1
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec: { containers: [{ name: web, image: 'nginx:1.27' }] }
`;

/** Returns an experiment that starts one to three Pods and counts them, with some of its fields replaced. */
export function smallExperiment(fields: object = {}): Experiment {
  return parseExperiment(
    JSON.stringify({
      id: 'small',
      question: 'How many Pods start?',
      controls: [{ id: 'replicas', path: 'spec.replicas', values: [1, 2, 3] }],
      action: { label: 'Apply', steps: [{ apply: 'web.yaml' }] },
      duration: '10s',
      measure: 'readyPods',
      picture: { show: 'time', subject: 'Deployment/default/web' },
      files: { 'web.yaml': WEB },
      ...fields,
    }),
  );
}
