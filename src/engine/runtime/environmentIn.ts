import type { User } from '../shell/FileSystem.ts';
import type { NewContainer } from './Cri.ts';

const PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
const ROOT: User = { uid: 0, gid: 0, groups: [] };

/** Returns the environment of a container's processes. */
export function environmentIn({ env, user }: NewContainer): Readonly<Record<string, string>> {
  return { PATH, HOSTNAME: '', ...env, HOME: env['HOME'] ?? (user?.uid ? '/' : '/root') };
}

/** Returns the user of a container's processes. */
export function userOf({ user }: NewContainer): User {
  return user ?? ROOT;
}
