import type { ClusterCommand } from '../../../engine/api/ClusterCommand.ts';
import type { DeniedAccess } from '../../../engine/api/Request.ts';
import type { Exchange } from '../../../protocol/Exchange.ts';
import { keyOfRow } from '../../base/stores/keyOfRow.ts';
import { kindNameOf, objectRef } from '../../base/story/objectKey.ts';

/** An error with which the API server has answered. */
export interface Rejection {
  readonly code: number;
  readonly message: string;
  readonly denied?: DeniedAccess | undefined;
}

/** What a line that only reads has asked for and got. */
export interface Look {
  /** The key of the object that it names, if any. */
  readonly keys: readonly string[];
  /** The request that has failed, or else the most telling one. */
  readonly read: ClusterCommand | undefined;
  readonly rejection: Rejection | undefined;
  /** The number of objects that it has listed. */
  readonly listed: number | undefined;
}

interface ListBody {
  readonly rows?: readonly unknown[];
  readonly items?: readonly unknown[];
  readonly metadata?: { readonly continue?: string };
}

const targetOf = ({ command }: Pick<Exchange, 'command'>) =>
  objectRef(command.do === 'request' ? command.path : '');

const isList = (one: Exchange): boolean => targetOf(one).resource !== '' && !targetOf(one).name;

/** Returns the key of the object in the path of a request, if it has one. */
export function keysInPath(exchange: Pick<Exchange, 'command'>): string[] {
  const target = targetOf(exchange);
  const resource = target.resource === 'endpoints' ? 'services' : target.resource;
  return target.name ? [keyOfRow(kindNameOf(resource), target)] : [];
}

function errorOf({ reply }: Exchange): Rejection | undefined {
  const { code = 0, body } = reply?.response ?? {};
  const { message = '' } = (body ?? {}) as { message?: string };
  return code >= 400 ? { code, message, denied: reply?.denied } : undefined;
}

function lengthOf({ reply }: Exchange): number | undefined {
  const { rows, items, metadata } = (reply?.response.body ?? {}) as ListBody;
  return metadata?.continue ? undefined : (rows ?? items)?.length;
}

/** Returns what the requests of a line that only reads have found. */
export function readLook(line: string, all: readonly Exchange[]): Look {
  const last = all.at(-1);
  if (!last) return { keys: [], read: undefined, rejection: undefined, listed: undefined };
  const isGet = /\sget\s/.test(line);
  // `describe` and `logs` read their object first, and then what belongs to it.
  const named = isGet ? [] : all.filter((one) => keysInPath(one).length > 0);
  const { namespace } = targetOf(last);
  const lists = all.filter((one) => isList(one) && targetOf(one).namespace === namespace);
  // Of several kinds, as with `get all`, the Pods tell the most.
  const list = lists.find((one) => targetOf(one).resource === 'pods') ?? lists[0];
  const found = named.find((one) => !errorOf(one)) ?? named[0] ?? (isList(last) ? list : undefined);
  const told = errorOf(last) ? last : (found ?? last);
  const rejection = errorOf(told);
  return {
    keys: keysInPath(told),
    read: (rejection || named.length === 0 ? told : last).command,
    rejection,
    listed: isList(told) ? lengthOf(told) : undefined,
  };
}
