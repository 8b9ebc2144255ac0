/**
 * The durations of options and flags.
 * They have the same syntax as those that `client.apply()` reads.
 */
export { durationPattern, formatDuration, parseDuration } from "../../common/text/duration.js";
