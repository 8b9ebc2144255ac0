/**
 * Finds out what a server can do if it reports no level (api-version.ts), because it, or a server
 * behind it, runs release 0.8.0 or an earlier one.
 *
 * Never add a probe. These releases don't change, and all later ones report their level.
 */
import { ProglogError } from "../errors.js";
import type { ErrorCode } from "../errors.js";
import type { Features } from "./features.js";
import type { LogDescription } from "./log-description.js";
import { logSettings } from "./log-settings.js";
import type { In, Name, Out } from "./operations.js";
import { queueSettings } from "./queues/settings.js";

/** The first level with tickets. Older servers can't be asked anything. */
export const ticketApiVersion = 4;
/** The last level that servers don't report. */
const unreportedMax = 8;

function has(error: unknown, code: ErrorCode): error is ProglogError {
  return error instanceof ProglogError && error.code === code;
}

/**
 * True if a request may go to a server of release 0.4.0 to 0.8.0 over gRPC, because the server
 * either understands it or refuses it.
 *
 * @param checkJobOptions Makes that call, which 0.6.0 has added. It may raise the disk format.
 */
export async function suitsUnversionedServer(
  request: In<Name>,
  needs: number,
  checkJobOptions: (log: string) => Promise<Out<"checkJobOptions">>,
): Promise<boolean> {
  if (needs > unreportedMax) return false;
  if (!("settings" in request && "name" in request)) return true;
  const { priorities, events } = request.settings;
  if (priorities !== true && events === undefined) return true;
  const known = await checkJobOptions(request.log);
  return events === undefined || known?.hasEvents === true;
}

/** True if a gRPC server lacks the state that selects jobs by error (wire/queues/queues.ts). */
export function lacksErrorState(error: unknown): boolean {
  return has(error, "invalid-request") && error.message.includes("state must be dead or");
}

/**
 * True if an HTTP server has refused a field that it doesn't know. The client has checked these
 * fields, so a server that knows them wouldn't refuse them.
 */
export function lacksField(error: unknown): boolean {
  if (!has(error, "invalid-request")) return false;
  const { field } = error.fields;
  const rows = Object.entries({ ...queueSettings, ...logSettings });
  const isNewer = rows.some(([name, { since }]) => name === field && since >= ticketApiVersion);
  return isNewer || field === "error" || field === "keyPrefix";
}

/**
 * Makes an HTTP request with fields or parameters that release 0.2.0 doesn't know, and that the
 * request can do without. If the server refuses one of them, it has done nothing, and gets the
 * request again without them.
 *
 * @param names The names of these fields and parameters.
 */
export async function withOptionalFields<T>(
  { features, server }: { readonly features: Features; readonly server: string },
  names: readonly string[],
  send: (isOld: boolean) => Promise<T>,
): Promise<T> {
  if (!features.has("newerFields", server)) return send(true);
  try {
    return await send(false);
  } catch (error) {
    const field = has(error, "invalid-request") ? error.fields["field"] : undefined;
    if (!names.some((name) => name === field)) throw error;
    features.refused("newerFields", server);
    return send(true);
  }
}

/**
 * True if a gRPC server says that the default log keeps an index by key. Release 0.1.0 would ignore
 * the keys in a request, and lacks the call that describes a log.
 *
 * @param confirm Has the leader confirm where the log ends, which brings the node up to date.
 */
export async function keepsKeys(
  describe: () => Promise<LogDescription>,
  confirm: () => Promise<unknown>,
): Promise<boolean> {
  const says = async (): Promise<boolean> =>
    describe().then(
      ({ keys }) => keys === true,
      (error: unknown) => (has(error, "not-found") ? false : Promise.reject(error)),
    );
  if (await says()) return true;
  // The node may not have heard yet that the index was turned on.
  await confirm();
  return says();
}
