import type { ToolContext } from '../Tool.ts';
import { ToolError } from '../ToolError.ts';

type Database = 'passwd' | 'group';

/** Returns the fields of the entry of `/etc/passwd` or `/etc/group` with a name or an id. */
export function account(c: ToolContext, database: Database, key: string): string[] | undefined {
  const text = c.files.find(`/etc/${database}`)?.text ?? 'root:x:0:0';
  const entries = text.split('\n').map((line) => line.split(':'));
  return entries.find((fields) => fields[/^\d+$/.test(key) ? 2 : 0] === key);
}

/** Returns the name of a user or group. */
export function accountName(c: ToolContext, database: Database, id: number): string | undefined {
  return account(c, database, String(id))?.[0];
}

/** Returns the name of a user or group, or the id of one without a name. */
export function nameOrId(c: ToolContext, database: Database, id: number): string {
  return accountName(c, database, id) ?? String(id);
}

/** Returns the id of a user or group that is given by its name or id. */
export function accountId(c: ToolContext, database: Database, key: string): number {
  const id = account(c, database, key)?.[2] ?? key;
  if (/^\d+$/.test(id)) return Number(id);
  throw new ToolError(`invalid ${database === 'group' ? 'group' : 'user'} '${key}'`);
}
