/** Formats a Markdown table as Prettier does, so that it can be pasted into a document. */

export interface Column<Row> {
  readonly title: string;
  readonly of: (row: Row) => string;
  /** Numbers are aligned to the right. */
  readonly isText?: boolean;
}

const widthMin = 3;

export function markdownTable<Row>(
  columns: readonly Column<Row>[],
  rows: readonly Row[],
): string[] {
  const cells = columns.map(({ title, of }) => [title, ...rows.map(of)]);
  const widths = cells.map((column) => Math.max(widthMin, ...column.map(({ length }) => length)));
  const line = (texts: readonly string[]): string => `| ${texts.join(" | ")} |`;
  const lines = [undefined, ...rows].map((_, row) =>
    line(
      columns.map(({ isText = false }, at) => {
        const text = cells[at]?.[row] ?? "";
        const width = widths[at] ?? 0;
        return isText ? text.padEnd(width) : text.padStart(width);
      }),
    ),
  );
  const rule = columns.map(({ isText = false }, at) => {
    const width = widths[at] ?? 0;
    return isText ? "-".repeat(width) : `${"-".repeat(width - 1)}:`;
  });
  return [lines[0] ?? "", line(rule), ...lines.slice(1)];
}
