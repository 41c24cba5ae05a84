import { expect, it } from 'vitest';
import { afterRedirect } from './BrowserRequest.ts';

it.each([
  ['POST', 301, 'GET'],
  ['POST', 302, 'GET'],
  ['PUT', 302, 'PUT a=b'],
  ['PUT', 303, 'GET'],
  ['POST', 307, 'POST a=b'],
  ['POST', 308, 'POST a=b'],
  ['POST', 300, ''],
  ['POST', 304, ''],
  ['POST', 201, ''],
])('a %s that gets %i is followed by “%s”', (method, status, next) => {
  expect(Object.values(afterRedirect({ method, body: 'a=b' }, status) ?? {}).join(' ')).toBe(next);
});
