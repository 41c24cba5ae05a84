import { expect, it } from 'vitest';
import { replaceCommand } from './replaceCommand.ts';

const CLAIM = 'PersistentVolumeClaim/shop/data';

it('replaces a whole file only if all its objects are meant', () => {
  expect(replaceCommand('a.yaml', [CLAIM], [CLAIM])).toBe(
    'kubectl replace --force --grace-period=0 -f a.yaml',
  );
  expect(replaceCommand('a.yaml', [CLAIM], ['Service/shop/db', CLAIM])).toBe(
    'kubectl delete persistentvolumeclaim/data -n shop && kubectl apply -f a.yaml',
  );
});
