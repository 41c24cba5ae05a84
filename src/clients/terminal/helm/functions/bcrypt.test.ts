import { expect, it } from 'vitest';
import { bcrypt } from './bcrypt.ts';

it('hashes as crypt(3) of libxcrypt does', () => {
  expect(bcrypt('secret', new Uint8Array(16))).toBe(
    '$2a$10$......................a8yCYP74N5C7MbVWc4itOGadCb9nAeG',
  );
});
