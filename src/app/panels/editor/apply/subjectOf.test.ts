import { expect, it } from 'vitest';
import { subjectOf } from './subjectOf.ts';

it('a manifest is about its Pod, else about what makes Pods, else about its first object', () => {
  expect(subjectOf(['Namespace/team', 'Pod/team/web'])).toBe('Pod/team/web');
  expect(subjectOf(['Service/default/web', 'Deployment/default/web'])).toBe(
    'Deployment/default/web',
  );
  expect(subjectOf(['ConfigMap/default/a', 'Secret/default/b'])).toBe('ConfigMap/default/a');
  expect(subjectOf([])).toBe('');
});
