import { expect, it } from 'vitest';
import { applyCommand } from './applyCommand.ts';

it.each([
  ['web.yaml', '-f web.yaml'],
  ['우리 카페.yaml', "-f '우리 카페.yaml'"],
  ['my app/kustomization.yaml', "-k 'my app'"],
])('applies %s with %s', (name, flag) => {
  expect(applyCommand(name)).toBe(`kubectl apply ${flag}`);
});
