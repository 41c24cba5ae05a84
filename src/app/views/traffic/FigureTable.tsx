import type { ReactNode } from 'react';
import './figureTable.css';

interface Props {
  readonly name: string;
  readonly columns: readonly string[];
  /** The rows. */
  readonly children: ReactNode;
}

/** A table of figures with its name as the caption. */
export function FigureTable({ name, columns, children }: Props) {
  return (
    <table className="ruled figure-table">
      <caption>{name}</caption>
      <thead>
        <tr>
          {columns.map((column) => (
            <th key={column} scope="col">
              {column}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>{children}</tbody>
    </table>
  );
}
