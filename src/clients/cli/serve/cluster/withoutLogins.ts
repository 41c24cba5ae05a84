import type { RecordedCommand } from '../../../../engine/api/ClusterCommand.ts';
import { NETWORK_PATH } from '../../../../engine/api/networkPath.ts';

const LOGIN = /^(?:authorization|cookie)$/i;

/** Returns whether a command is a request to a server in the cluster's network. */
export function isNetworkRequest({ command }: RecordedCommand): boolean {
  return command.do === 'request' && command.path === NETWORK_PATH;
}

/** Returns a command in which the cookies and logins of such a request are as many `x`. */
export function withoutLogins(recorded: RecordedCommand): RecordedCommand {
  if (!isNetworkRequest(recorded)) return recorded;
  const text = JSON.stringify(recorded);
  const masked = JSON.stringify(recorded, (key, value: unknown) =>
    LOGIN.test(key) && typeof value === 'string' ? 'x'.repeat(value.length) : value,
  );
  return masked === text ? recorded : (JSON.parse(masked) as RecordedCommand);
}
