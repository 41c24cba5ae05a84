import type { CommandLine } from '../cli/CommandLine.ts';
import type { Kind } from '../../api/Kind.ts';
import type { TableOptions } from '../../api/print/Table.ts';
import { kindName } from '../../api/kindNames.ts';

/** The Accept header that requests a table. */
export const TABLE_ACCEPT =
  'application/json;as=Table;v=v1;g=meta.k8s.io,application/json;as=Table;v=v1beta1;g=meta.k8s.io,application/json';

/** Options of the tables of a kind. */
export function tableOptions(c: CommandLine, kind: Kind, several: boolean): TableOptions {
  const prefixed = several || c.flags.bool('show-kind');
  return {
    wide: c.flags.text('output') === 'wide',
    noHeaders: c.flags.bool('no-headers'),
    withNamespace: c.flags.bool('all-namespaces') && kind.namespaced,
    kindPrefix: prefixed ? kindName(kind) : '',
    columnLabels: c.flags.list('label-columns'),
    showLabels: c.flags.bool('show-labels'),
  };
}
