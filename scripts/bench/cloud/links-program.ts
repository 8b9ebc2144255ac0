/** Runs the proxies that add network latency in their own process, so a busy client adds none. */
import { longLink } from "../../../test/support/cluster/long-link.ts";

const shape = { roundTripMs: Number(process.argv[2]) };

process.on("message", (target: string) => {
  void longLink(target, shape).then(({ address }) => process.send?.(address));
});
process.on("disconnect", () => process.exit());
