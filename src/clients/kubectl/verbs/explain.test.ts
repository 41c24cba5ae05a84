import { expect, test } from 'vitest';
import { SimulatedServer } from '../../../tooling/testing/golden/SimulatedServer.ts';
import { kubectl } from '../kubectl.ts';

async function said(line: string): Promise<string> {
  let text = '';
  const add = (s: string): void => void (text += s);
  const config = { context: 'a', cluster: 'a', user: 'a', server: '', namespace: 'default' };
  const signal = new AbortController().signal;
  const transport = new SimulatedServer([], 0);
  const env = { transport, out: add, err: add, stdin: '', signal, config };
  const code = await kubectl(line.split(' '), env);
  return `${text}exit ${code}`;
}

test('[KC10] explain describes a kind and a field by its path, and reports missing ones', async () => {
  const pod = await said('explain pods');
  expect(pod).toContain('KIND:       Pod\nVERSION:    v1\n\nDESCRIPTION:\n    Pod is a collection');
  expect(pod).toMatch(/^ {2}spec\t<PodSpec>$/m);
  const port = await said('explain service.spec.ports');
  expect(port).toContain('FIELD: ports <[]ServicePort>\n');
  expect(port).toContain('  port\t<integer> -required-\n    The port that will be exposed');
  expect(port).toContain('  protocol\t<string>\n  enum: SCTP, TCP, UDP\n');
  expect(await said('explain hpa --api-version=autoscaling/v1')).toContain('VERSION:    v1\n');
  expect(await said('explain pod.spec.nope')).toContain(
    'error: field "nope" does not exist\nexit 1',
  );
  expect(await said('explain nope')).toContain('doesn\'t have a resource type "nope"\nexit 1');
});

test('[KC10] a field that is a struct has a text of its own before that of its type', async () => {
  const probe = await said('explain pod.spec.containers.livenessProbe');
  expect(probe).toMatch(/DESCRIPTION:\n {4}Periodic probe [^]*\n {4}Probe describes/);
  expect(await said('explain pod.spec')).toContain('Possible enum values:\n     - `"Always"`\n');
  const terms = await said('explain pod.spec.affinity.nodeAffinity --recursive');
  expect(terms).toMatch(/enum: DoesNotExist, Exists, Gt, In, \.\.\.\.\n/);
  const time = await said('explain pod.metadata.creationTimestamp');
  expect(time).toContain('\n    Time is a wrapper around time.Time');
});

test('[KC10] --recursive lists fields of fields', async () => {
  const all = await said('explain deployment.spec.strategy --recursive');
  expect(all).toContain(
    '  rollingUpdate\t<RollingUpdateDeployment>\n    maxSurge\t<IntOrString>\n',
  );
  const one = await said('explain deployment.spec.strategy');
  expect(one).not.toContain('maxSurge');
});
