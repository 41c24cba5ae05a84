import type { ExamplesOf } from '../Examples.ts';
import { prepared } from '../Examples.ts';
import { probedPod, SERVICE } from './probedPods.ts';

const PAGE = '/usr/share/nginx/html/index.html';

const livePod = (name: string): string => `apiVersion: v1
kind: Pod
metadata: { name: ${name} }
spec:
  containers:
    - name: app
      image: nginx:1.27
      livenessProbe: { httpGet: { path: /, port: 80 }, periodSeconds: 5 }
`;

export default ((named) => ({
  scenario: 'small',
  steps: prepared(
    livePod(named('app')),
    SERVICE,
    probedPod(named('web-1')),
    probedPod(named('web-2')),
  ),
  variants: {
    async liveness(trial) {
      const breakIt = `exec ${named('app')} -- rm ${PAGE}`;
      await trial.run(breakIt, 30);
      const first = await trial.presses();
      // The kubelet waits only when the runs have become shorter than its back-off.
      for (let again = 0; again < 4; again++) await trial.run(breakIt, 16);
      return [...first, ...(await trial.presses('backoff'))];
    },
    async readiness(trial) {
      await trial.run(`exec ${named('web-1')} -- mv ${PAGE} /tmp/index.html`, 21);
      await trial.run(`exec ${named('web-1')} -- mv /tmp/index.html ${PAGE}`, 7);
      return trial.presses();
    },
  },
})) satisfies ExamplesOf;
