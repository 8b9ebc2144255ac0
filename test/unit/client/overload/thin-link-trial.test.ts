/** When a producer that is held back lets the leader see its backlog. */
import { expect, test } from "vitest";

import { ThinLinkTrial } from "../../../../src/client/core/appends/thin-link-trial.js";

/** The seconds in which the limit doesn't apply, if the producer is held back every `everyS`. */
function secondsOfTrials(bytesPerS: number, everyS = 1): number[] {
  const trial = new ThinLinkTrial();
  const seconds = Array.from({ length: 400 }, (_, second) => second);
  return seconds.filter((second) => {
    trial.noteAnswer(bytesPerS);
    return second % everyS === 0 && trial.overrides(1000 * second);
  });
}

test("after five seconds at a trickle, the limit is lifted for 25 s, and again five minutes later", () => {
  const from = (first: number) => Array.from({ length: 25 }, (_, nth) => first + nth);
  expect(secondsOfTrials(20_000)).toEqual([...from(5), ...from(330)]);
});

test("the limit stays at a higher rate, without any answers, and if it applies only rarely", () => {
  expect(secondsOfTrials(200_000)).toEqual([]);
  expect(secondsOfTrials(0)).toEqual([]);
  expect(secondsOfTrials(20_000, 15)).toEqual([]);
});
