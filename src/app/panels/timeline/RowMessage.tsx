import type { TraceRowView } from '../../../protocol/rows.ts';
import { Message } from './Message.tsx';
import { RowKin } from './RowKin.tsx';

/** Renders the message of any trace row. */
export function RowMessage({ row, onClose }: { row: TraceRowView; onClose: () => void }) {
  return <Message message={row} row={row.n} kin={<RowKin row={row} />} onClose={onClose} />;
}
