import type { ComponentProps, ReactNode } from 'react';
import { Table } from '../kit/Table.tsx';

interface Props extends Omit<ComponentProps<typeof Table>, 'children'> {
  /** The first cell of a row is its heading. */
  readonly rows: readonly (readonly ReactNode[])[];
}

/** A picture's facts as a table, for screen readers or below the picture. */
export function RowTable({ rows, ...table }: Props) {
  return (
    <Table {...table}>
      {[...rows.entries()].map(([row, [heading, ...cells]]) => (
        <tr key={row}>
          <th scope="row">{heading}</th>
          {[...cells.entries()].map(([column, cell]) => (
            <td key={column}>{cell}</td>
          ))}
        </tr>
      ))}
    </Table>
  );
}
