/**
 * The clock and the random numbers of browsers, workers and edge runtimes. This file uses only
 * globals that all of these platforms have. The dashboard imports it, the HTTP client for the
 * default `clock` and `random`, and typed logs for the time that a schema sees.
 */
import type { Clock } from "../../../common/clock.ts";
import type { Random } from "../../../common/random.ts";

// Only this file and common/system.ts, its equivalent for Node.js, may break these lint rules.
/* eslint-disable no-restricted-globals -- uses the real clock */
/* eslint-disable no-restricted-properties -- uses the real clock and the real random source */

/** The platform's clock. */
export const webClock: Clock = {
  // Some edge runtimes have no monotonic clock.
  now: () => (typeof performance === "undefined" ? Date.now() : performance.now()),
  wallNow: () => Date.now(),
  setTimer(delayMs, fire) {
    const timer = setTimeout(fire, delayMs);
    return {
      cancel: () => {
        clearTimeout(timer);
      },
      // In browsers, a timer is a number.
      unref: () => void (Object(timer) as { unref?: () => unknown }).unref?.(),
    };
  },
  defer(run) {
    setTimeout(run, 0);
  },
};

/** The platform's random numbers. */
export const webRandom: Random = {
  next: () => Math.random(),
  uuid() {
    // `crypto.randomUUID` doesn't exist on pages without HTTPS.
    const bytes = crypto.getRandomValues(new Uint8Array(16));
    const hex = bytes.toHex();
    const variant = ((bytes[8] ?? 0) & 0x3f) | 0x80;
    const [first, second, third] = [hex.slice(0, 8), hex.slice(8, 12), hex.slice(13, 16)];
    const fourth = variant.toString(16) + hex.slice(18, 20);
    return `${first}-${second}-4${third}-${fourth}-${hex.slice(20)}`;
  },
};
