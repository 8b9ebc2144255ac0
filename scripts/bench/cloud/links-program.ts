/** Runs links in a process of their own, so that a busy client doesn't make them longer. */
import { longLink } from "../../../test/support/cluster/long-link.js";

const shape = { roundTripMs: Number(process.argv[2]) };

process.on("message", (target: string) => {
  void longLink(target, shape).then(({ address }) => process.send?.(address));
});
process.on("disconnect", () => process.exit());
