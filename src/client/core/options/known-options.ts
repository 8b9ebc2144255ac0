/**
 * The checks that all calls with options have in common. Unknown options are refused. Otherwise, a
 * call with a misspelt `expectedOffset` would append unconditionally.
 */
import { ProglogError } from "../../../common/errors.js";

/** Used when the caller gives no options, so that the check can be skipped. */
export const noOptions: object = Object.freeze({});

/**
 * @throws ProglogError `invalid-request` that names the unknown option and lists the known ones.
 */
export function refuseUnknownOptions(options: unknown, known: readonly string[]): void {
  if (options === noOptions) return;
  if (typeof options !== "object" || options === null) {
    throw new ProglogError("invalid-request", "The options must be an object.");
  }
  for (const name of Object.keys(options)) {
    if (known.includes(name)) continue;
    const names = known.join(", ");
    throw new ProglogError(
      "invalid-request",
      `There is no option ${name}; the options are ${names}.`,
    );
  }
}

const ports = { clock: ["now", "setTimer"], random: ["next", "uuid"] } as const;

/** Checks the options `clock`, `random` and `onWarning`. @throws ProglogError `invalid-request` */
export function checkPorts(options: object): void {
  if (!["undefined", "function"].includes(typeof Reflect.get(options, "onWarning"))) {
    throw new ProglogError("invalid-request", "Option onWarning must be a function.");
  }
  for (const [name, methods] of Object.entries(ports)) {
    const given: unknown = Reflect.get(options, name);
    if (given === undefined) continue;
    const port = Object(given) as object;
    if (methods.every((method) => typeof Reflect.get(port, method) === "function")) continue;
    const list = methods.join(", ");
    throw new ProglogError("invalid-request", `Option ${name} must have the methods ${list}.`);
  }
}
