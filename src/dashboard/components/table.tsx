/**
 * Tables. `Table` shows the rows that it gets, and `List` also filters, sorts and pages them.
 *
 * A row keeps its element, so a link in it keeps the focus while the numbers change. On a phone,
 * each row becomes a block with the names of its columns.
 */
import type { ComponentChildren, VNode } from "preact";
import { useMemo } from "preact/hooks";

import { address, go, linkWith } from "../data/address.ts";
import { count, offsetOf } from "../data/format.ts";
import { Card, Step } from "./basics.tsx";

const pageRows = 50;
const byName = new Intl.Collator("en", { numeric: true });

/** A column. The first one names the row. */
export interface Column<Row> {
  readonly title: string;
  readonly cell: (row: Row) => ComponentChildren;
  /**
   * `number` is aligned to the right. On a phone, `wide` and `long` take a whole line, and `long`
   * keeps its title.
   */
  readonly kind?: "number" | "wide" | "long" | "tight" | "actions";
  /** What a `List` sorts by. Texts ascend and numbers descend, until the user reverses that. */
  readonly rank?: (row: Row) => number | string;
}

interface TableProps<Row> {
  readonly title: string;
  readonly columns: readonly Column<Row>[];
  /** Undefined while they are being fetched. */
  readonly rows: readonly Row[] | undefined;
  readonly idOf: (row: Row) => number | string;
  /** What to say if there are no rows. */
  readonly empty: string;
  /** True if missing rows aren't on their way. */
  readonly hasFailed?: boolean;
}

/** A table of rows. */
export function Table<Row>(
  props: TableProps<Row> & {
    readonly chosenId?: number | string | undefined;
    readonly head?: (column: Column<Row>) => VNode;
  },
): VNode | null {
  const { title, columns, rows, idOf, head = plainHead } = props;
  if (rows === undefined && props.hasFailed === true) return null;
  if (!rows?.length) return <p class="empty">{rows === undefined ? "Loading…" : props.empty}</p>;
  return (
    <table aria-label={title}>
      <thead>
        <tr>{columns.map(head)}</tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={idOf(row)} class={idOf(row) === props.chosenId ? "chosen" : undefined}>
            {columns.map(({ title: name, cell, kind }, at) =>
              at === 0 ? (
                <th scope="row" class={kind}>
                  {cell(row)}
                </th>
              ) : (
                <td class={kind} data-title={name}>
                  {cell(row)}
                </td>
              ),
            )}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function plainHead({ title, kind }: Pick<Column<never>, "title" | "kind">): VNode {
  return (
    <th scope="col" class={kind}>
      {title}
    </th>
  );
}

/** A card with a table whose filter, order and page are in the address. */
export function List<Row>(
  props: TableProps<Row> & {
    /** The text in which the filter looks. */
    readonly textOf: (row: Row) => string;
    /** The title of the column that sorts the rows at first. */
    readonly order: string;
    /** Shown beside the filter. */
    readonly tools?: ComponentChildren;
  },
): VNode {
  const { title, columns, rows, textOf } = props;
  const { search = "", sort = props.order } = address.value.query;
  const found = useMemo(() => {
    const wanted = search.trim().toLowerCase();
    const matching = rows?.filter((row) => textOf(row).toLowerCase().includes(wanted));
    return matching && sorted(matching, columns, sort);
  }, [rows, search, sort]);
  const page = found && paged(found);
  const tools = (
    <>
      <input
        type="search"
        placeholder="Filter"
        aria-label={`Filter ${title.toLowerCase()}`}
        value={search}
        onInput={(event) =>
          go(linkWith({ search: event.currentTarget.value, page: "" }), "replace")
        }
      />
      {props.tools}
    </>
  );
  return (
    <Card title={title} tools={tools}>
      <Table
        {...props}
        rows={page?.rows}
        empty={rows?.length === 0 ? props.empty : "Nothing matches the filter."}
        head={(column) => sortingHead(column, sort)}
      />
      {page?.foot}
    </Card>
  );
}

/** The rows of the page that the address names, and the links to the other pages. */
export function paged<Row>(all: readonly Row[]): { rows: Row[]; foot: VNode | false } {
  const pages = Math.ceil(all.length / pageRows);
  const at = Math.max(1, Math.min(offsetOf(address.value.query.page ?? "") ?? 1, pages));
  const foot = pages > 1 && (
    <div class="card-foot">
      <span class="note">
        Page {count(at)} of {count(pages)}
      </span>
      <Step to={at > 1 && linkWith({ page: at - 1 })}>Previous</Step>
      <Step to={at < pages && linkWith({ page: at + 1 })}>Next</Step>
    </div>
  );
  return { rows: all.slice((at - 1) * pageRows, at * pageRows), foot };
}

/** @param sort The title of a column, after a minus if the order is reversed. */
function sorted<Row>(rows: readonly Row[], columns: readonly Column<Row>[], sort: string): Row[] {
  const { rank = () => 0 } = columns.find(({ title }) => title === sort.replace(/^-/, "")) ?? {};
  const sign = sort.startsWith("-") ? -1 : 1;
  const compare = (one: number | string, other: number | string): number =>
    typeof one === "string" ? byName.compare(one, String(other)) : Number(other) - one;
  return rows
    .map((row) => ({ row, place: rank(row) }))
    .sort((one, other) => sign * compare(one.place, other.place))
    .map(({ row }) => row);
}

function sortingHead<Row>(column: Column<Row>, sort: string): VNode {
  const { title, kind, rank } = column;
  if (rank === undefined) return plainHead(column);
  const isAscending = (sort === title) === (title === "Name");
  const direction = isAscending ? "ascending" : "descending";
  const isSorted = sort === title || sort === `-${title}`;
  return (
    <th scope="col" class={`sorts ${kind ?? ""}`} aria-sort={isSorted ? direction : undefined}>
      <a href={linkWith({ sort: sort === title ? `-${title}` : title, page: "" })}>{title}</a>
    </th>
  );
}
