import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { filesBelow } from '../build/filesBelow.ts';

const VIEWS = join(import.meta.dirname, '../../app/views');

/** An entry of the `examples.yaml` beside a picture's definition. */
export interface PictureExample {
  /** The fields of a slide or an experiment. */
  readonly picture: Readonly<Record<string, unknown>>;
  /** A text that names its subject, and that every place must draw. */
  readonly shows: string;
  /** The text that a browser must draw instead, because it is placed only after measuring. */
  readonly showsInBrowser?: string;
  /** The action that it is about, and the variables that are read before it. */
  readonly do?: readonly object[];
  readonly let?: object;
  /** An empty cluster of this scenario, in place of the one with the application below. */
  readonly cluster?: string;
}

/** A picture that loses its subject shows `alpha`, which comes first. */
const APPLICATION = [
  'create deployment alpha --image=nginx:1.27',
  'expose deployment alpha --port=80',
  'create deployment zeta --image=nginx:1.27 --replicas=2',
  'expose deployment zeta --port=80 --cluster-ip=10.96.0.90',
  'run client --image=busybox:1.36 -- sleep 1d',
  "create cronjob report --image=busybox:1.36 --schedule='0 3 * * *' -- date",
  'create job report-1 --from=cronjob/report',
].map((line) => ({ run: `kubectl ${line}` }));

/** The examples of all pictures. */
export const PICTURE_EXAMPLES: readonly PictureExample[] = filesBelow(VIEWS)
  .filter((file) => file.endsWith('/examples.yaml'))
  .flatMap((file) => parse(readFileSync(join(VIEWS, file), 'utf8')) as PictureExample[]);

function startOf({ cluster }: PictureExample) {
  return cluster ? { cluster } : { cluster: 'small', steps: [...APPLICATION, { wait: '15s' }] };
}

/** Returns a lecture file with a chapter for each example. Its steps are `example-0`, `example-1` … */
export function exampleLecture(examples: readonly PictureExample[]): string {
  const chapters = examples.map((example, index) => {
    const { picture, shows } = example;
    const kind = 'scene' in picture ? 'scene' : 'tour';
    const step = { id: `example-${index}`, kind, text: JSON.stringify(picture), ...picture };
    return {
      title: shows,
      start: startOf(example),
      steps: [{ ...step, let: example.let, do: example.do }],
    };
  });
  return JSON.stringify({ id: 'examples', title: 'Examples', chapters });
}

/** Returns an experiment file that draws an example. Its control `mode` gives a second run. */
export function exampleExperiment(example: PictureExample): string {
  return JSON.stringify({
    id: 'example',
    question: 'What does the picture show?',
    start: startOf(example),
    controls: [{ id: 'mode', sets: 'mode', values: ['iptables', 'nftables'] }],
    action: { label: 'Run', let: example.let, steps: example.do ?? [{ wait: '1s' }] },
    duration: '1s',
    picture: example.picture,
  });
}
