import { expect, it } from 'vitest';
import { runTimeExample } from '../../../../tooling/testing/time/runTimeExample.ts';
import { TIME_EXAMPLES } from '../../../../tooling/testing/time/timeExamples.ts';
import { pictureOf } from '../problems/pictureOf.ts';
import { likelySubject, serviceOf, subjectFor } from './subjects.ts';

const WEB = 'Deployment/default/web';

it('a Pod, a Service and an autoscaler stand for their workload', async () => {
  const { world } = await runTimeExample({ ...TIME_EXAMPLES.autoscaler, steps: [] });
  const facts = (await world.order({ ask: 'application', open: [], known: 0 })).facts!;
  const service = serviceOf(facts, WEB)!;
  for (const key of [
    WEB,
    service.key,
    service.endpoints[0]!.pod,
    'HorizontalPodAutoscaler/default/web',
  ])
    expect(subjectFor(facts, key)).toBe(WEB);
  expect(serviceOf(facts, 'Pod/default/client')).toBeUndefined();
  expect(likelySubject(facts, ['', 'ConfigMap/default/other'])).toBe(WEB);
  expect(likelySubject(facts, ['Node/worker-1', WEB])).toBe('Node/worker-1');
  expect(likelySubject({ namespaces: [], calls: [] }, [WEB])).toBe('');
});

it.each(['liveness', 'readiness', 'crashLoop', 'oomKilled', 'secret', 'job'] as const)(
  'the problem of the example %s links to the picture of its workload',
  async (name) => {
    const { world } = await runTimeExample(TIME_EXAMPLES[name]);
    const problems = await world.order({ ask: 'followedProblems' });
    const pictures = problems === 'unexamined' ? [] : problems.map(pictureOf);
    expect(pictures).toContainEqual({ show: 'time', subject: TIME_EXAMPLES[name].subject });
  },
);
