import type { TraceInfo } from '../../sim/Trace.ts';
import type { Proposal } from '../EtcdApi.ts';
import type { Message } from './Message.ts';

/** Describes a message for the trace, with the key of its first entry. */
export function traceOf(m: Message): TraceInfo {
  const first = m.entries.length > 0 ? (m.entries[0]!.data as Proposal | null) : null;
  const op = first && first.request.type === 'txn' ? first.request.success[0] : undefined;
  return { kind: 'raft', verb: m.type, object: op?.key ?? '', num: m.index + m.entries.length };
}
