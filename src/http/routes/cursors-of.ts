/**
 * The cursors of a gateway's cluster: for the routes about cursors, and for reads that start at a
 * cursor.
 */
import { ProglogError } from "../../common/errors.js";
import type { CursorsService } from "../../service/api.js";
import type { Exchange } from "../exchange.js";

/** @throws ProglogError `unknown-cursor` if this server keeps no cursors. */
export function cursorsOf({ host }: Exchange): CursorsService {
  if (host.cursors !== undefined) return host.cursors;
  throw new ProglogError("unknown-cursor", "This server has no cursors.");
}
