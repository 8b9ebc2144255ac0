/** The environment for the programs that tests start. */

/**
 * The test's environment, without the variables that set options of proglog, and without the
 * machine's extra authorities. No test may rely on those, and reading them triples the time that
 * Node.js needs to start.
 */
export function cleanEnvironment(): Record<string, string | undefined> {
  const isKept = (name: string): boolean =>
    !name.startsWith("PROGLOG_") && name !== "NODE_EXTRA_CA_CERTS";
  return Object.fromEntries(Object.entries(process.env).filter(([name]) => isKept(name)));
}
