// A table whose rows become cards on a phone. Each column is defined once for both layouts.

import type {ReactNode} from 'react';

export type Column<Row> = {
  readonly title: string;
  readonly cell: (row: Row) => ReactNode;
  /** Prevents wrapping, for times, durations and job IDs. */
  readonly nowrap?: boolean;
  /** A column of buttons at the end of the row. Its title is shown only to screen readers. */
  readonly buttons?: boolean;
};

type DataTableProps<Row> = {
  readonly columns: readonly Column<Row>[];
  readonly rows: readonly Row[];
  readonly keyOf: (row: Row) => string;
  readonly className?: string | undefined;
  /** Hides the header row. Cards still show their labels. */
  readonly headless?: boolean;
};

export function DataTable<Row>({columns, rows, keyOf, className, headless}: DataTableProps<Row>): ReactNode {
  return (
    <table className={className === undefined ? 'plain cards' : `plain cards ${className}`}>
      {headless !== true && (
        <thead>
          <tr>
            {columns.map(({title, buttons}) => (
              <th scope="col" key={title}>
                {buttons === true ? <span className="visually-hidden">{title}</span> : title}
              </th>
            ))}
          </tr>
        </thead>
      )}
      <tbody>
        {rows.map((row) => (
          <tr key={keyOf(row)}>
            {columns.map((column) => (
              <Cell key={column.title} column={column}>
                {column.cell(row)}
              </Cell>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Cell<Row>({column, children}: {readonly column: Column<Row>; readonly children: ReactNode}): ReactNode {
  const {title, nowrap, buttons} = column;
  if (buttons === true) return <td className="end nowrap">{children}</td>;
  return (
    <td data-label={title} {...(nowrap === true ? {className: 'nowrap'} : {})}>
      {children}
    </td>
  );
}
