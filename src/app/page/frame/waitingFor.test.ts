import { expect, it } from 'vitest';
import { waitingFor } from './waitingFor.ts';

it('runs the calls in order once the preparation is over', async () => {
  const log: string[] = [];
  const note = async (text: string) => void log.push(text);
  const prepared = Promise.resolve('prepared').then(note);
  const calls = waitingFor(() => prepared, { advance: note, kubectl: note });
  await Promise.all([calls.advance('5s'), calls.kubectl('get pods')]);
  expect(log).toEqual(['prepared', '5s', 'get pods']);
});
