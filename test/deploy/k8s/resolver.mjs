/**
 * Replaces the DNS of a cluster for a program that resolves names. HOSTS is JSON that maps names to
 * addresses.
 *
 * Load it before the program, with `--import`.
 */
import dns from "node:dns";
import { syncBuiltinESMExports } from "node:module";

const hosts = JSON.parse(process.env["HOSTS"] ?? "{}");

function entriesOf(name) {
  return (hosts[name] ?? []).map((address) => ({ address, family: 4 }));
}

function unknown(name) {
  return Object.assign(new Error(`no such name: ${name}`), { code: "ENOTFOUND" });
}

dns.lookup = (name, options, callback) => {
  const [first] = entriesOf(name);
  if (first === undefined) callback(unknown(name));
  else if (options.all === true) callback(null, entriesOf(name));
  else callback(null, first.address, first.family);
};
dns.promises.lookup = async (name) => {
  if (hosts[name] === undefined) throw unknown(name);
  return entriesOf(name);
};
syncBuiltinESMExports();
