import i18next from 'i18next';
import { beforeAll, expect, it } from 'vitest';
import { plainText } from '../../../protocol/markup.ts';
import { DiagnosisLab } from '../../../tooling/testing/DiagnosisLab.ts';
import { applicationOf } from '../../../worker/answers/application/applicationOf.ts';
import { ClusterIndex } from '../../../worker/read/ClusterIndex.ts';
import { sourceOf } from '../../../worker/simulated/sourceOf.ts';
import application from './application.en.json';
import { applicationStatus } from './applicationStatus.ts';
import { statusSentence } from './statusSentence.ts';

const WEB = 'k create deployment web --image=nginx:1.27 --replicas=2';

function job(script: string, fields = ''): string {
  const pod = `{restartPolicy: Never, containers: [{name: c, image: busybox, command: [sh, -c, "${script}"]}]}`;
  return `echo '{apiVersion: batch/v1, kind: Job, metadata: {name: work}, spec: {${fields} template: {spec: ${pod}}}}' | k apply -f -`;
}

beforeAll(() =>
  i18next.init({ lng: 'en', keySeparator: false, resources: { en: { application } } }),
);

it.each([
  [
    'a Job that retries',
    job('exit 1'),
    /Job work needs one Pod to finish successfully\. 2 Pods failed\.$/,
  ],
  [
    'a Job that gave up',
    job('exit 1', 'backoffLimit: 0,'),
    /has a problem\. Job work has failed and will not retry\. 1 Pod failed\.$/,
  ],
  [
    'a Job under way',
    job('sleep 15', 'completions: 3,'),
    /^Job work has 1 of 3 required completions\.$/,
  ],
  ['a complete Job', job('true'), /^Job work is complete\.$/],
  ['a suspended Job', job('true', 'suspend: true,'), /^Job work is suspended\.$/],
  [
    'a CronJob',
    'k create cronjob tick --image=busybox --schedule="0 3 * * *"',
    /^CronJob tick has the schedule 0 3 \* \* \*\.$/,
  ],
  [
    'a Job beside a Deployment',
    `${WEB}; ${job('sleep 99')}`,
    /is up: 2 Pods are ready\. Job work needs one Pod/,
  ],
  [
    'the extra Pod of a stuck rollout',
    `${WEB}; sleep 15; k set image deployment web nginx=nginx:none`,
    /has a problem, even though the Pods that it asks for are ready \(2 of 2\)\.$/,
  ],
])('counts only replicas as desired Pods, with %s', async (_, line, expected) => {
  const lab = new DiagnosisLab();
  await lab.type(line);
  await lab.run(28, 7);
  const facts = applicationOf(ClusterIndex.of(sourceOf(lab.driver.run.cluster)), []);
  expect(
    plainText(statusSentence(applicationStatus({ ...facts, calls: [] }), lab.findings().length)),
  ).toMatch(expected);
});
