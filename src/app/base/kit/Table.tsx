import type { ComponentProps } from 'react';

interface Props extends ComponentProps<'table'> {
  readonly caption?: string;
  readonly columns: readonly string[];
}

/** A table with a line below each row. Its children are the rows. */
export function Table({ caption, columns, className = '', children, ...rest }: Props) {
  return (
    <table className={`ruled ${className}`} {...rest}>
      {caption && <caption>{caption}</caption>}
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
